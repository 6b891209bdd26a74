namespace ClustermgrExporter.EndToEnd;

/// <summary>Simulates a night on call: incidents run in parallel, each on its own cluster, with the shipped rules,
/// routes and delays, and a monitoring component is restarted during each. Three setups monitor every cluster: a
/// central exporter, sidecars with Prometheus, and sidecars without Prometheus.</summary>
[Trait(Tier.Name, Tier.Night)]
public sealed class NightTests
{
    private const string Cluster = "prod";
    private const double FillRate = 200.0 * (1L << 40) / 60;

    private static readonly TimeSpan UntilOver = TimeSpan.FromMinutes(20);

    /// <summary>How long to watch for a premature resolution after Prometheus restarts. Alertmanager resolves an alert
    /// that Prometheus has not resent for four minutes. A title that ended during the restart stays visible to queries
    /// for five minutes, and the next one is sent up to 70 s later.</summary>
    private static readonly TimeSpan AfterRestart = TimeSpan.FromMinutes(6.5);

    /// <summary>How long to watch for a premature resolution after the exporter or Alertmanager restarts. These resolve
    /// an alert immediately or not at all.</summary>
    private static readonly TimeSpan AfterOtherRestart = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan SameTime = TimeSpan.FromMinutes(1);

    /// <summary>How long to watch for a late page after the fix, if the incident has not paged before.</summary>
    private static readonly TimeSpan AfterEnd = TimeSpan.FromMinutes(1);

    private static readonly ImmutableArray<Incident> Incidents =
    [
        new(
            "the leader dies, and another takes over",
            cluster =>
            {
                var leader = cluster.Leader!.Value;
                cluster.Kill(leader);
                return () => cluster.Start(leader);
            },
            null,
            TimeSpan.FromMinutes(1),
            RestartedProgram.Exporter
        ),
        new(
            "the quorum is lost",
            cluster =>
            {
                ulong[] followers = [.. cluster.Followers];
                Array.ForEach(followers, cluster.Kill);
                return () => Array.ForEach(followers, cluster.Start);
            },
            "QuorumDown",
            TimeSpan.FromSeconds(75),
            RestartedProgram.Exporter
        )
        {
            Lasts = TimeSpan.FromMinutes(7),
        },
        new(
            "a host dies, and the risk is low",
            cluster => KillHosts(cluster, cluster.Blobnodes.Take(1)),
            null,
            TimeSpan.FromMinutes(9),
            RestartedProgram.Prometheus
        ),
        new(
            "a member is partitioned",
            cluster =>
            {
                var follower = cluster.Followers[0];
                cluster.Isolate(follower);
                return () => cluster.Heal(follower);
            },
            "MemberFault",
            TimeSpan.FromMinutes(4),
            RestartedProgram.Alertmanager
        ),
        new(
            "an IDC dies",
            cluster => KillHosts(cluster, cluster.GetBlobnodes("z1")),
            "HostsDown",
            TimeSpan.FromMinutes(4),
            RestartedProgram.Exporter
        )
        {
            // Long enough for the disks with expired heartbeats to cause a second page, which must not happen.
            Lasts = TimeSpan.FromMinutes(10),
        },
        new(
            "a disk breaks, and nothing repairs it",
            cluster =>
            {
                cluster.SetSwitch("disk_repair", "false");
                cluster.SetDisk(5, SimulatedDiskStatus.Broken);
                return () => cluster.SetSwitch("disk_repair", "true");
            },
            "DiskBroken",
            TimeSpan.FromMinutes(2),
            RestartedProgram.Prometheus
        )
        {
            CauseComesLater = true,
        },
        new(
            "the proxies of an IDC die",
            cluster =>
            {
                cluster.SetService("PROXY", online: false, "z0");
                return () => cluster.SetService("PROXY", online: true, "z0");
            },
            "SomeClientsFail",
            TimeSpan.FromMinutes(3.5),
            RestartedProgram.Alertmanager
        ),
        new(
            "the disks are full",
            cluster =>
            {
                cluster.SetFillRate(FillRate);
                return () => cluster.SetFillRate(-FillRate);
            },
            "OutOfSpace",
            TimeSpan.FromMinutes(5),
            RestartedProgram.Exporter
        ),
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EveryIncidentPagesAsExpectedAndResolvesDespiteMonitoringRestarts()
    {
        AlertChain.Need();
        // CLUSTERMGR_TEST_NIGHT=host runs only the incidents whose name contains "host".
        var only = Environment.GetEnvironmentVariable("CLUSTERMGR_TEST_NIGHT") ?? "";
        using var starting = new SemaphoreSlim(1);

        var faults = await Task.WhenAll(
            Incidents
                .Where(incident => incident.Name.Contains(only, StringComparison.Ordinal))
                .Select(incident => StartAndPlayAsync(incident, starting))
        );

        Assert.True(faults.All(some => some.IsEmpty), string.Join('\n', faults.SelectMany(some => some)));
    }

    /// <param name="starting">Starts one monitoring setup at a time, so that the polls of running exporters are not
    /// delayed.</param>
    private static async Task<ImmutableArray<string>> StartAndPlayAsync(Incident incident, SemaphoreSlim starting)
    {
        await using var cluster = await LocalCluster.StartOnHostsAsync(
            new() { SchedulersRun = true, RefreshInterval = TimeSpan.FromSeconds(10) }
        );
        await using var central = await StartAsync(NightWatch.StartCentralAsync);
        await using var beside = await StartAsync(NightWatch.StartSidecarsAsync);
        await using var direct = await StartAsync(NightWatch.StartDirectAsync);
        ImmutableArray<NightWatch> watches = [central, beside, direct];
        await Task.WhenAll(watches.Select(watch => watch.WaitUntilHealthyAsync(Ct)));
        var faults = await PlayAsync(incident, cluster.Simulated, watches);
        await RuleHealth.AssertAsync(central.Chain!, Ct);
        await RuleHealth.AssertAsync(beside.Chain!, Ct);
        return faults;

        async Task<NightWatch> StartAsync(Func<LocalCluster, string, CancellationToken, Task<NightWatch>> start)
        {
            await starting.WaitAsync(Ct);
            try
            {
                return await start(cluster, Cluster, Ct);
            }
            finally
            {
                starting.Release();
            }
        }
    }

    /// <returns>A description of each missing, late, false, repeated or prematurely resolved page.</returns>
    private static async Task<ImmutableArray<string>> PlayAsync(
        Incident incident,
        SimulatedCluster cluster,
        ImmutableArray<NightWatch> watches
    )
    {
        var began = TimeProvider.System.GetUtcNow();
        PrintProgress($"{incident.Name} …");
        var fix = incident.Begin(cluster);
        var nights = watches.Select(watch => new Night(watch, incident, began, watch.Pages.Count)).ToList();
        await Task.WhenAll(nights.Select(night => night.AwaitPageAsync()));
        await Task.Delay(incident.Restarted == RestartedProgram.Prometheus ? AfterRestart : AfterOtherRestart, Ct);
        if (began + incident.Lasts - TimeProvider.System.GetUtcNow() is var rest && rest > TimeSpan.Zero)
        {
            await Task.Delay(rest, Ct);
        }
        await Task.WhenAll(nights.Select(night => night.ReadLastSummaryAsync()));
        var fixedAt = TimeProvider.System.GetUtcNow();
        fix();
        await Task.WhenAll(nights.Select(night => night.AwaitEndAsync(fixedAt)));
        nights.ForEach(night => PrintProgress($"{incident.Name}, {night.Describe(fixedAt)}"));
        return
        [
            .. nights
                .SelectMany(night => night.FindFaults(fixedAt).Concat(night.Compare(nights[0])))
                .Select(fault => $"{incident.Name}, {fault}"),
        ];
    }

    /// <summary>Records and checks the notifications that one monitoring setup sends for one incident.</summary>
    private sealed class Night(NightWatch watch, Incident incident, DateTimeOffset began, int before)
    {
        private Notification? _page;
        private Notification? _end;
        private string _lastSummary = "";

        private List<Notification> Received => [.. watch.Pages.Skip(before)];

        public async Task AwaitPageAsync()
        {
            _page = await WaitAsync(() => Received.FirstOrDefault(notification => notification.Firing), incident.Limit);
            if (_page is null && incident.Page is not null)
            {
                PrintProgress(
                    $"{incident.Name}, {watch}: no page since {began:T}; the exporters logged:\n{watch.Logs}"
                );
            }
            await watch.RestartAsync(incident.Restarted, Ct);
        }

        public async Task ReadLastSummaryAsync()
        {
            if (incident.Page is not null)
            {
                var alerts = await watch.Alertmanager.AnnotationsAsync($"Clustermgr{incident.Page}", Ct);
                _lastSummary = string.Join(
                    '\n',
                    alerts.Select(alert => alert["summary"]).Order(StringComparer.Ordinal)
                );
                PrintProgress($"{watch}: first \"{_page?.Alerts[0].Annotations["summary"]}\", last \"{_lastSummary}\"");
            }
        }

        public async Task AwaitEndAsync(DateTimeOffset fixedAt)
        {
            _end = await WaitAsync(
                () => Received.LastOrDefault() is { Firing: false } last && last.At > fixedAt ? last : null,
                _page is null ? AfterEnd : UntilOver
            );
            await watch.WaitUntilHealthyAsync(Ct);
        }

        public IEnumerable<string> FindFaults(DateTimeOffset fixedAt)
        {
            var heard = Received;
            var paged = heard.FindAll(notification => notification.Firing);
            string[] expected = incident.Page is null ? [] : [incident.Page];

            string[] faults =
            [
                .. incident.Page is not null && _page is null ? new[] { $"no page within {incident.Limit}" } : [],
                .. _page is not null && _end is null ? new[] { "its end was never told" } : [],
                .. paged.Select(page => string.Join(' ', page.FiringAlerts)).SequenceEqual(expected)
                    ? []
                    : new[] { $"expected {string.Join(", ", expected)}, but paged: {string.Join("; ", paged)}" },
                .. heard
                    .Where(notification => notification.At < fixedAt && notification.Alerts.Any(alert => !alert.Firing))
                    .Select(notification => $"said to be over too early: {notification}"),
            ];
            return faults.Select(fault => $"{watch}: {fault}");
        }

        /// <summary>Reports differences between two monitoring setups. Sidecars must fire an alert at the same time and
        /// with the same text as a central exporter.</summary>
        public IEnumerable<string> Compare(Night other)
        {
            if (_page is null || other._page is null)
            {
                yield break;
            }
            var (fired, otherFired) = (GetFiredAt(_page), GetFiredAt(other._page));
            if ((fired - otherFired).Duration() > SameTime)
            {
                yield return $"{watch}: fired at {fired:T}, {other}: at {otherFired:T}";
            }
            // Compare by prefix: the setup that fired later may have appended more evidence to the description.
            var (words, others) = (GetPageText(_page), GetPageText(other._page));
            if (
                !incident.CauseComesLater
                && !words.StartsWith(others, StringComparison.Ordinal)
                && !others.StartsWith(words, StringComparison.Ordinal)
            )
            {
                yield return $"{watch}: {words}\n{other}: {others}";
            }
            if (_lastSummary.Length == 0 || _lastSummary != other._lastSummary)
            {
                yield return $"{watch}: at last \"{_lastSummary}\", {other}: \"{other._lastSummary}\"";
            }
        }

        public string Describe(DateTimeOffset fixedAt) =>
            string.Create(
                CultureInfo.InvariantCulture,
                $"{watch}: {(_page is null ? "no page" : $"{string.Join(", ", _page.FiringAlerts)} after {(_page.At - began).TotalSeconds:0} s (fired after {(GetFiredAt(_page) - began).TotalSeconds:0} s)")}, "
                    + $"{(_end is null ? "no end" : $"end {(_end.At - fixedAt).TotalSeconds:0} s after it was fixed")}"
            );

        public override string ToString() => $"{watch}";

        private static DateTimeOffset GetFiredAt(Notification page) =>
            page.Alerts.Where(alert => alert.Firing).Min(alert => alert.FiredAt);

        /// <summary>The text of a page, for comparison between setups. "Writes at risk" is treated as "No client can
        /// write", because writes may start to fail between the two pages. The final summaries are read at the same
        /// time, and must match exactly.</summary>
        private static string GetPageText(Notification page) =>
            string.Join(
                    '\n',
                    page.Alerts.Where(alert => alert.Firing)
                        .Select(alert => $"{alert.Annotations["summary"]} {alert.Annotations["description"]}")
                )
                .Replace("Writes at risk:", "No client can write:", StringComparison.Ordinal);
    }

    /// <summary>Waits for a notification; returns null if none arrives within the limit.</summary>
    private static async Task<Notification?> WaitAsync(Func<Notification?> find, TimeSpan limit)
    {
        var until = TimeProvider.System.GetUtcNow() + limit;
        while (find() is null && TimeProvider.System.GetUtcNow() < until)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), Ct);
        }
        return find();
    }

    private static Action KillHosts(SimulatedCluster cluster, IEnumerable<string> hosts)
    {
        var killed = hosts.ToList();
        killed.ForEach(cluster.KillBlobnode);
        return () => killed.ForEach(cluster.StartBlobnode);
    }

    /// <summary>Prints a progress message immediately; normal test output appears only when the test ends.</summary>
    private static void PrintProgress(string text) => TestContext.Current.SendDiagnosticMessage(text);

    /// <param name="Begin">Injects the fault, and returns the action that fixes it.</param>
    /// <param name="Page">The only alert that may page; null if no alert may page.</param>
    /// <param name="Limit">The maximum time from the fault to the page.</param>
    /// <param name="Restarted">The program that is restarted after the page.</param>
    private sealed record Incident(
        string Name,
        Func<SimulatedCluster, Action> Begin,
        string? Page,
        TimeSpan Limit,
        RestartedProgram Restarted
    )
    {
        /// <summary>The minimum time before the fault is fixed.</summary>
        public TimeSpan Lasts { get; init; }

        /// <summary>Whether the page may go out before the exporter has read the cause. The first texts of two setups
        /// may then differ, and only the last ones are compared.</summary>
        public bool CauseComesLater { get; init; }
    }
}
