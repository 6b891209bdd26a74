using System.Collections.Concurrent;

namespace ClustermgrExporter.Tests.Explored;

/// <summary>Random faults of a cluster together with faults of its sidecars. The judge knows only the injected faults,
/// and the pages in Alertmanager. EXPLORE selects the seeds, as for <see cref="ExploredTests"/>.</summary>
public sealed class ExploredSidecarsTests
{
    /// <summary>A fault must have paged after this many seconds.</summary>
    private const int Patience = 240;

    /// <summary>A page may open this many seconds after its fault.</summary>
    private const int Grace = 45;

    /// <summary>Enough for the last page to resolve or expire.</summary>
    private const int Aftermath = 330;

    private static readonly (string Begin, string End, string Page)[] ClusterFaults =
    [
        ("noise 1", "noise 0", ""),
        ("kill MAJORITY", "start MAJORITY", "QuorumDown"),
        ("hang MEMBER", "resume MEMBER", "MemberFault"),
        ("io 5 hung", "io 5 none", "DiskHung"),
        ("disk 5 broken", "disk 5 repaired", "DiskBroken"),
        ("host z1 off", "host z1 on", "HostsDown"),
        ("service PROXY off z1", "service PROXY on z1", "SomeClientsFail"),
        ("service ACCESS off z0", "service ACCESS on z0", "SomeClientsFail"),
        ("failures 100", "failures 0", "AllClientsFail"),
    ];

    private static readonly (string Begin, string End)[] SidecarFaults =
    [
        ("poweroff", "poweron"),
        ("stop", "start"),
        ("cut", "heal"),
        ("alone", "heal"),
        ("dark", "heal"),
        ("no-alertmanager", "heal"),
        ("no-blobnodes", "heal"),
    ];

    [Fact, Trait("Run", "release")]
    public void AMemberThatIsCutOffForTwoHoursOpensNoPageAboutRunningHosts()
    {
        var run = new Run(1798770737);

        Assert.True((run.FindMissedPage() ?? run.FindWrongPage()) is null, $"{run}");
    }

    [Fact, Trait("Run", "release")]
    public void HeartbeatsThatAMemberHasLostOpenNoPageWhenItReturns()
    {
        using var site = new SidecarSite(5, 1798770737).Play(
            2030,
            "129 hang 5; 383 resume 5; 188 sidecar 3 cut; 422 sidecar 3 heal; "
                + "366 sidecar 4 cut; 1850 sidecar 4 heal"
        );

        Assert.True(site.Alerts.TrueForAll(alert => alert.Name != "HostsDown"), $"{site}");
    }

    [Fact, Trait("Run", "release"), Trait("Seeds", "EXPLORE")]
    public void NoPageIsMissedAndNearlyNoneIsFalseOrRepeated()
    {
        var seeds = ExploredTests.SelectSeeds(Environment.GetEnvironmentVariable("EXPLORE") ?? "1-30");
        ConcurrentBag<(bool IsMissed, string? Mistake)> results = [];

        Parallel.ForEach(
            Partitioner.Create(seeds, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            seed =>
            {
                var run = new Run((int)seed);
                var missed = run.FindMissedPage();
                var mistake = (missed ?? run.FindWrongPage()) is { } text ? $"EXPLORE={seed}: {text}\n  {run}" : null;
                results.Add((missed is not null, mistake));
                if (mistake is not null)
                {
                    ExploredTests.Report(mistake);
                }
            }
        );

        var mistakes = results.Select(result => result.Mistake).OfType<string>().ToList();
        ExploredTests.Report(
            $"{results.Count} incidents played with failing sidecars, {mistakes.Count} with a mistake"
        );
        Assert.True(
            !results.Any(result => result.IsMissed) && mistakes.Count <= results.Count / 100,
            string.Join('\n', mistakes)
        );
    }

    /// <param name="Kind">The fault of a sidecar, or the page that a fault of the cluster must raise.</param>
    private sealed record Fault(string Kind, int From, int To, params int[] Nodes)
    {
        public bool RemovesMembers => Kind is not ("stop" or "no-alertmanager" or "no-blobnodes") && Nodes.Length > 0;

        public bool Overlaps(int from, int to) => From <= to && from < To;
    }

    private sealed class Run
    {
        private readonly int[] _nodes;
        private readonly Fault _ofCluster;
        private readonly List<Fault> _ofSidecars = [];
        private readonly List<string> _steps = [];
        private readonly List<Notified> _pages;

        public Run(int seed)
        {
            var random = new Random(seed);
            _nodes = [.. Enumerable.Range(1, random.Next(4) == 0 ? 5 : 3)];
            random.Shuffle(_nodes);
            var (begin, end, page) = ClusterFaults[seed % ClusterFaults.Length];
            var members = _nodes[
                ..(
                    page == "QuorumDown" ? (_nodes.Length / 2) + 1
                    : page == "MemberFault" ? 1
                    : 0
                )
            ];
            var from = random.Next(70, 240);
            _ofCluster = new(page, from, from + random.Next(Patience + 10, 360), members);
            AddSteps(_ofCluster, begin, end);
            if (page == "DiskBroken")
            {
                // A cluster refuses the change during an election, so it is tried again.
                AddSteps(_ofCluster with { From = from + Grace, To = _ofCluster.To + Grace }, begin, end);
            }

            // The status of a disk cannot change without a quorum.
            var count = page == "DiskBroken" ? _nodes.Length / 2 : random.Next(1, (_nodes.Length / 2) + 2);
            foreach (var node in _nodes.Except(members).Take(count))
            {
                (begin, end) = SidecarFaults[random.Next(SidecarFaults.Length)];
                from = random.Next(50, _ofCluster.To);
                var length = random.Next(100) switch
                {
                    0 => 7500,
                    < 15 => 800,
                    _ => random.Next(20, 300),
                };
                _ofSidecars.Add(new(begin, from, from + length, node));
                AddSteps(_ofSidecars[^1], $"sidecar MEMBER {begin}", $"sidecar MEMBER {end}");
            }

            using var site = new SidecarSite(_nodes.Length, (ulong)seed);
            _pages = site.Play(End + Aftermath, string.Join("; ", _steps)).Alerts.FindAll(alert => alert.IsPage);
        }

        private IEnumerable<Fault> Faults => _ofSidecars.Prepend(_ofCluster);

        private int End => Faults.Max(fault => fault.To);

        public string? FindMissedPage()
        {
            for (var now = Patience; now < End; now += 5)
            {
                var window = Enumerable.Range(now - Patience, Patience + 1).ToList();
                var impaired = _ofSidecars.FindAll(fault => fault.Overlaps(window[0], now));
                var mute = impaired.Count(fault => fault.Kind is "poweroff" or "stop" or "dark" or "no-alertmanager");
                if (window.TrueForAll(IsQuorumLost) && mute < _nodes.Length && !IsOpen("QuorumDown", now))
                {
                    return $"QuorumDown is missed at {now} s";
                }
                var isVisible = _ofCluster.From <= window[0] && now < _ofCluster.To && !window.Exists(IsQuorumLost);
                // The page of a cause postpones the page about clients, which counts failures anew after it.
                var isPostponed =
                    _ofCluster.Kind == "AllClientsFail"
                    && (IsOpen("MemberFault", now) || IsOpen("MemberFault", now - Grace));
                // A faulty member hides dead hosts for a while.
                isPostponed |=
                    _ofCluster.Kind == "HostsDown" && IsOpen("MemberFault", now) && IsOpen("HostsDown", now + 60);
                if (isVisible && _ofCluster.Kind != "" && !IsOpen(_ofCluster.Kind, now) && !isPostponed)
                {
                    return $"{_ofCluster.Kind} is missed at {now} s";
                }
            }
            return null;
        }

        public string? FindWrongPage()
        {
            foreach (var page in _pages)
            {
                if (page.To is null)
                {
                    return $"{page} does not end";
                }
                // A sidecar that is cut off, and reaches Alertmanager, cannot rule out a lost quorum.
                if (
                    page.Name == "QuorumDown"
                    && _pages.Count(other => other.Name == page.Name) <= Faults.Count(fault => fault.RemovesMembers)
                    && _ofSidecars.Exists(fault =>
                        fault.Kind is "cut" or "alone" && fault.Overlaps(page.From - Grace, page.From)
                    )
                )
                {
                    continue;
                }
                if (!IsJustified(page, page.From))
                {
                    return $"{page} is false";
                }
                var ended = _pages.FindLast(earlier => earlier.Labels == page.Labels && earlier.From < page.From)?.To;
                if (
                    ended is not null
                    && !Faults.Any(fault =>
                        fault.RemovesMembers && page.Name == "QuorumDown" && fault.From > ended - Patience
                    )
                )
                {
                    return $"{page} is repeated";
                }
            }
            return null;
        }

        public override string ToString() =>
            $"{_nodes.Length} members: {string.Join("; ", _steps)}\n    {string.Join("\n    ", _pages)}";

        private bool IsJustified(Notified page, int at)
        {
            var current = Faults.Where(fault => fault.Overlaps(at - Grace, at)).ToList();
            var away = current.Where(fault => fault.RemovesMembers).SelectMany(fault => fault.Nodes).ToList();
            var isAboutImpact = Regex.IsMatch(page.Labels, "subject=(requests|clients)$");
            return page.Name switch
            {
                "QuorumDown" => away.Count * 2 > _nodes.Length,
                "MemberFault" => away.Exists(node => page.Labels.Contains($"10.0.0.{node}:", StringComparison.Ordinal)),
                // A member that is away can fail requests. A page that only infers this follows after ten minutes.
                _ when away.Count > 0 && page.Labels.EndsWith("subject=requests", StringComparison.Ordinal) => true,
                _ when isAboutImpact && current.Exists(fault => fault.RemovesMembers && at - fault.From > 600) => true,
                _ => current.Exists(fault => fault.Kind == page.Name),
            };
        }

        private bool IsQuorumLost(int at) =>
            Faults.Where(fault => fault.RemovesMembers && fault.Overlaps(at, at)).Sum(fault => fault.Nodes.Length) * 2
            > _nodes.Length;

        private bool IsOpen(string name, int at) =>
            _pages.Exists(page => page.Name == name && page.From <= at && !(page.To <= at));

        private void AddSteps(Fault fault, string begin, string end) =>
            _steps.Add(
                Regex.Replace(
                    $"{fault.From} {begin}; {fault.To} {end}",
                    "MAJORITY|MEMBER",
                    string.Join(' ', fault.Nodes)
                )
            );
    }
}
