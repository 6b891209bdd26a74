using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Web.Html;

namespace ClustermgrExporter.Tests.History;

public sealed class IncidentRecorderTests : IDisposable
{
    private static readonly TimeSpan CanaryInterval = new CanaryConfig { Access = [] }.Interval;

    private readonly RecordedCluster _recorded = new();

    public void Dispose() => _recorded.Dispose();

    [Fact]
    public void AFaultAndItsRecoveryAreOneIncident()
    {
        _recorded.Run(240, "hang 2");
        _recorded.Run(20, "kill 2");
        _recorded.Run(300, "start 2");

        var incident = Assert.Single(_recorded.Incidents);
        Assert.Equal(("member_hangs", false), (incident.Cause.Name, incident.Ongoing));
        Assert.True(incident.Causes.Length > 1);
        Assert.Contains("MemberFault", incident.Alerts.Select(alert => alert.Name));
        GoldenFile.AssertMatches("tests/Exporter.Tests/Golden/timeline.md", IncidentMarkdown.Format(incident));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void OldBrokenDiskAndALaterQuorumLossAreSeparateIncidents()
    {
        _recorded.Run(240, "disk 5 broken");
        var lost = _recorded.Now;
        _recorded.Run(60, "kill 2; kill 3");
        _recorded.Run(400, "start 2; start 3");

        Assert.Equal(
            [("disks_broken", true), ("quorum_lost", false)],
            _recorded.Incidents.Select(incident => (incident.Cause.Name, incident.Ongoing))
        );
        Assert.InRange(_recorded.Incidents[1].Begin, lost - CanaryInterval, lost + CanaryInterval);
        Assert.Empty(_recorded.Incidents[0].WriteFailures);
    }

    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [InlineData(20)]
    [InlineData(200, Traits = [Tier.Name, Tier.Sweeps])]
    public void EachCauseHasItsOwnRowWithItsOwnEnd(int seconds)
    {
        _recorded.Run(seconds, "disk 5 repairing");
        _recorded.Run(200, "host 9 off");
        var repaired = _recorded.Now;
        _recorded.Run(1200, "disk 5 repaired");

        Assert.Equal(
            [("disks_broken", false), ("hosts_down", true)],
            _recorded.Incidents.Select(incident => (incident.Cause.Name, incident.Ongoing))
        );
        Assert.InRange(_recorded.Incidents[0].End, repaired, repaired.AddMinutes(3));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TheAgeOfALostQuorumDoesNotBeginAgainWhenClientsFail()
    {
        _recorded.Run(600, "kill 3");
        var lost = _recorded.Now;
        _recorded.Run(400, "kill 2");

        var shown = _recorded.Polled.Registry.Statuses.Single();
        Assert.Equal(
            ("quorum_lost", "No client can write"),
            (shown.Incidents[0].Cause.Name, shown.Incidents[0].Title[..19])
        );
        Assert.InRange(shown.Snapshot.ToWallClock(shown.Incidents[0].Since), lost, lost.AddSeconds(20));
    }

    [Fact]
    public void ADeadAccessServiceIsAnIncidentFromBeforeItsPage()
    {
        _recorded.Run(150, "service ACCESS off");

        var analysis = _recorded.Polled.Registry.Statuses.Single().Analysis;
        Assert.True(analysis.Incidents[0].Since <= analysis.Paging.Open[0].Since);
    }

    [Fact]
    public void ADeadBlobnodePromisesThatWritesResumeOnlyIfTheyFail()
    {
        _recorded.Run(60, "host 1 off");
        Assert.Equal(
            "the blobnodes send heartbeats",
            $"{_recorded.Polled.Registry.Statuses.Single().Incidents[0].FixedWhen}"
        );

        _recorded.Run(200, "host z0 off");
        Assert.EndsWith(
            "writes resume within 6 minutes",
            $"{_recorded.Polled.Registry.Statuses.Single().Incidents[0].FixedWhen}",
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void ARepairedDiskIsOnlyToBeReplaced()
    {
        _recorded.Run(60, "disk 5 repaired");

        var status = _recorded.Polled.Registry.Statuses.Single();
        Assert.Equal(
            "Check that disk 5 may be pulled, and replace it.",
            Assert.Single(status.Incidents).Advise([]).Split(". ")[^1]
        );
        Assert.Equal(StatusLevel.Ticket, VerdictText.GetLevel(status));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task ClientImpactIsAccurateToACanaryIntervalAcrossARestart()
    {
        var failed = _recorded.Now;
        _recorded.Run(90, "service ACCESS off");
        await _recorded.RestartAsync(20);
        _recorded.Run(90);
        var resumed = _recorded.Now;
        _recorded.Run(200, "service ACCESS on");

        var incident = Assert.Single(_recorded.Incidents);
        var failure = Assert.Single(incident.WriteFailures);
        Assert.InRange(failure.From, failed - CanaryInterval, failed + CanaryInterval);
        Assert.InRange(failure.To, resumed - CanaryInterval, resumed + CanaryInterval);
        Assert.Single(incident.Unobserved);
        Assert.Contains("Information: client writes resumed", _recorded.Polled.Log.Lines);
    }

    [Fact]
    public async Task IncidentThatEndsWhileTheExporterIsDownHasNoKnownEnd()
    {
        _recorded.Run(120, "service ACCESS off");
        await _recorded.RestartAsync(600, "service ACCESS on");
        _recorded.Run(180);

        var timeline = IncidentMarkdown.Format(Assert.Single(_recorded.Incidents));
        Assert.Matches(@"\| End \| .* or later \|", timeline);
        Assert.Contains("| Unknown until ", timeline, StringComparison.Ordinal);
        Assert.DoesNotContain("Recovered", timeline, StringComparison.Ordinal);
        Assert.Matches(@"^y+n+[.?]{9,11}y+$", _recorded.WriteBar);
    }

    [Theory]
    [InlineData(130, @"^y{9}\?\.\?y{5}$")] // the exporter was suspended, or the clock jumped forward
    [InlineData(-300, @"^y{4}\?y{4}$")]
    public void WriteStatusIsUnknownDuringAGapBetweenPolls(int jump, string bar)
    {
        var recorder = new IncidentRecorder("prod", _ => { });
        var healthy = ClusterDiagram.Cluster("1L 2 3");

        foreach (var second in Enumerable.Range(0, 168).Select(poll => (poll * 5) + (poll >= 115 ? jump : 0)))
        {
            recorder.Observe(
                Stages.Analyze(
                    healthy.Snapshot with
                    {
                        At = DateTimeOffset.UnixEpoch.AddSeconds(second),
                    },
                    clients: stage => stage with { ForIncidents = (new(ClientCan.Yes, null, []), null) }
                )
            );
        }

        Assert.Matches(bar, recorder.Save()!.Writes.Minutes.TrimStart('.'));
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void AMemberThatFlapsIsOneIncidentOfBoundedLength()
    {
        for (var flap = 0; flap < 30; flap++)
        {
            _recorded.Run(20, "kill 3");
            _recorded.Run(20, "start 3");
        }

        var incident = Assert.Single(_recorded.Incidents);
        Assert.Equal(60, incident.Events.Length);
        Assert.InRange(incident.Omitted, 20, 100);
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public void TwoOutagesAreTwoIncidentsWhileADiskStaysBroken()
    {
        _recorded.Run(20, "disk 5 broken");
        for (var outage = 0; outage < 2; outage++)
        {
            _recorded.Run(90, "kill 2; kill 3");
            _recorded.Run(300, "start 2; start 3");
        }

        var outages = _recorded.Incidents.FindAll(incident => incident.Cause.Name == "quorum_lost");
        Assert.Equal(2, outages.Count);
        Assert.All(outages, outage => Assert.InRange((outage.End - outage.Begin).TotalMinutes, 1, 4));
        Assert.Equal("disks_broken", Assert.Single(_recorded.Incidents, incident => incident.Ongoing).Cause.Name);
    }

    [Fact, Trait(Tier.Name, Tier.Sweeps)]
    public async Task AStalledRepairStaysOneIncidentAcrossARestart()
    {
        using var recorded = new RecordedCluster(schedulersRun: true);
        recorded.Run(1200, "repair stalled; disk 5 dropping");
        await recorded.RestartAsync(20);
        recorded.Run(900);

        var incident = Assert.Single(recorded.Incidents);
        Assert.Equal(("repair_stalled", true), (incident.Cause.Name, incident.Ongoing));
    }

    [Fact]
    public async Task AMemberThatStaysDownAfterAnOutageHasAnIdOfItsOwn()
    {
        _recorded.Run(60, "kill 3");
        var linked = Assert.Single(_recorded.Incidents).Id;
        _recorded.Run(60, "kill 2");
        _recorded.Run(240, "start 2");
        var ids = _recorded.Incidents.ConvertAll(incident => incident.Id);

        Assert.Equal(2, ids.Distinct().Count());

        await _recorded.RestartAsync(10);
        _recorded.Run(20);
        _recorded.Run(120, "start 3");

        var (outage, rest) = (Find(linked), Find(ids.Single(id => id != linked)));
        Assert.Equal((linked, "quorum_lost", "member_down"), (outage.Id, outage.Cause.Name, rest.Cause.Name));
        Assert.Equal(ids.Order(), _recorded.Incidents.Select(incident => incident.Id).Order());
        Assert.All(
            from incident in _recorded.Incidents
            from seconds in (int[])[-7, 7]
            select (Own: incident, OfReplica: Shift(incident.Id, seconds)),
            pair => Assert.Equal(pair.Own.Id, Find(pair.OfReplica).Id)
        );

        IncidentRecord Find(string id) => Assert.Single(IncidentId.Find(_recorded.Incidents, id));

        static string Shift(string id, int seconds) => $"{id[..8]}{Convert.ToUInt32(id[8..], 16) + seconds:x8}";
    }

    [Fact]
    public void SecondHostFailureIsAddedToTheOpenIncidentAsAnEvent()
    {
        _recorded.Run(120, "host 1 off");
        _recorded.Run(120, "host 6 off");

        var incident = Assert.Single(_recorded.Incidents);
        Assert.Equal(["z0", "z1"], incident.Subjects);
        Assert.Contains(incident.Events, entry => entry.Text.EndsWith("and 1 more", StringComparison.Ordinal));
    }

    [Fact]
    public void AHungDiskThatIsMarkedBrokenContinuesAsARepair()
    {
        _recorded.Run(120, "io 5 hung");
        _recorded.Run(200, "disk 5 repairing");

        var text = IncidentMarkdown.Format(_recorded.Incidents[0]);
        Assert.Matches("Continues as .*disk 5 is being repaired", text);
        Assert.DoesNotContain("Recovered", text, StringComparison.Ordinal);
    }

    [Fact]
    public void AnIncidentCountsItsFailedRequestsFromTheFirstOne()
    {
        _recorded.Run(60, "traffic 10");
        _recorded.Run(120, "process ACCESS stranded");
        _recorded.Run(300, "process ACCESS none");

        Assert.Equal(new(1200, 1200), Assert.Single(_recorded.Incidents).FailedRequests);
    }

    [Fact]
    public void ADiskThatBreaksJustAfterAnOutageGetsNeitherItsStartNorItsFailures()
    {
        _recorded.Run(120, "kill 2 3");
        _recorded.Run(10, "start 2 3");
        for (var round = 0; round < 60 && !_recorded.Polled.Analysis.FoundIncidents.IsEmpty; round++)
        {
            _recorded.Run(10);
        }
        var broke = _recorded.Now;
        _recorded.Run(90, "disk 5 broken");

        var disk = Assert.Single(_recorded.Incidents, incident => incident.Cause.Name == "disks_broken");
        Assert.Empty(disk.WriteFailures);
        Assert.InRange(disk.Begin, broke, _recorded.Now);
    }

    [Theory]
    [
        InlineData(0),
        InlineData(10, Traits = [Tier.Name, Tier.Sweeps]),
        InlineData(20, Traits = [Tier.Name, Tier.Sweeps])
    ]
    public void ACanarysTimesAreEstimatesAndStayWithinTheLossOfTheQuorum(int phase)
    {
        using var recorded = new RecordedCluster();
        recorded.Run(phase);
        var lostAt = recorded.Now;
        recorded.Run(120, "kill 1 2 3");
        var startedAt = recorded.Now;
        recorded.Run(300, "start 1 2 3");

        var failure = Assert.Single(recorded.Incidents.SelectMany(incident => incident.WriteFailures));

        Assert.True(failure.Estimated);
        Assert.InRange(failure.From, lostAt.AddSeconds(-5), startedAt); // one poll
        Assert.InRange(failure.To, startedAt, startedAt.AddSeconds(90));
        Assert.Contains("estimated)", IncidentMarkdown.Format(recorded.Incidents[0]), StringComparison.Ordinal);
    }
}
