using System.Collections.Concurrent;
using ClustermgrExporter.Scenarios.Alerts;
using ClustermgrSimulator.Access;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Judges the pages under random faults, by what was injected and what clients got.
/// EXPLORE selects the seeds, as for <see cref="ExploredTests"/>.</summary>
public sealed class ExploredPagesTests
{
    private const int Tick = 2,
        Grace = 30;

    /// <summary>Enough for a pause of the clients, and the longest hold-down.</summary>
    private const int Aftermath = 15 * 60;

    /// <summary>Seeds with rare combinations of faults.</summary>
    private const string RareSeeds =
        "1798839305,1798839362,1798839462,1798861258,1798861357,1798875333,1798875685,1798883902,"
        + "1798884479,1798884505,1799536354,1799541862";

    /// <summary>Each fault, the commands that end it, and the page that it must raise if it is the only one.</summary>
    private static readonly Fault[] Faults =
    [
        new("failures 100", "failures 0"),
        new("failures 50", "failures 0"),
        new("failures 8", "failures 0"),
        new("failures 2", "failures 0"),
        new("process ACCESS stranded", "process ACCESS none"),
        new("process ACCESS stranded z1", "process ACCESS none z1"),
        new("process ACCESS hung z2", "process ACCESS none z2", "SomeClientsFail"),
        new("service ACCESS off z0", "service ACCESS on z0", "SomeClientsFail"),
        new("service ACCESS off", "service ACCESS on", "AllClientsFail"),
        new("service PROXY off z1", "service PROXY on z1", "SomeClientsFail"),
        new("service PROXY off", "service PROXY on", "AllClientsFail"),
        new("host z1 off", "host z1 on", "HostsDown"),
        new("host 1 off; host 6 off", "host 1 on; host 6 on"),
        new("io 1 hung; io 16 hung; io 31 hung", "io 1 none; io 16 none; io 31 none", "DiskHung"),
        new("io 2 damaged; io 17 damaged; io 32 stuck", "io 2 none; io 17 none; io 32 none"),
        new("disk 40 broken", "disk 40 repaired", "DiskBroken"),
        new("volume 6 broken", "volume 6 normal", "DataAtRisk", Delay: 300),
        new(
            "switch disk_repair false; disk 41 broken",
            "switch disk_repair true; disk 41 repaired",
            "RepairBlocked",
            Delay: 900
        ),
        new("use z0 1", "use z0 0.3", "OutOfSpace"),
        new("fault 1 auth; fault 2 auth; fault 3 auth", "fault 1 none; fault 2 none; fault 3 none", "MonitoringBlind"),
        new("kill 2 3", "start 2 3", "QuorumDown"),
        new("kill 1 2 3", "start 1 2 3", "QuorumDown"),
        new("hang 3", "resume 3", "MemberFault"),
        new("isolate 2", "heal 2", "MemberFault"),
        new("readonly 3 on", "readonly 3 off"),
    ];

    private static readonly Fault[] Restarts =
    [
        new("service ACCESS off z1", "service ACCESS on z1"),
        new("service ACCESS off", "service ACCESS on"),
        new("service PROXY off z2", "service PROXY on z2"),
        new("host 12 off", "host 12 on"),
        new("kill 1", "start 1"),
    ];

    [Fact, Trait(Tier.Name, Tier.Sweeps), Trait(Tier.Name, Tier.Explore)]
    public void NoPageIsMissedNoneOpensAfterItsFaultAndEachEnds()
    {
        var seeds = ExploredTests.SelectSeeds(
            Environment.GetEnvironmentVariable("EXPLORE") ?? Sweep.Choose("1-2", $"1-25,{RareSeeds}")
        );
        var (mistakes, played) = (new ConcurrentBag<string>(), 0);

        Parallel.ForEach(
            Partitioner.Create(seeds, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            seed =>
            {
                var run = new Run((int)seed);
                if (run.FindMistakes().FirstOrDefault() is { } mistake)
                {
                    var report = $"EXPLORE={seed}: {mistake}\n  {run}";
                    mistakes.Add(report);
                    ExploredTests.Report(report);
                }
                Interlocked.Increment(ref played);
            }
        );

        ExploredTests.Report($"{played} incidents played with client traffic");
        Assert.True(mistakes.IsEmpty, string.Join('\n', mistakes));
    }

    public static TheoryData<string, string> Repairs => new(Faults.Select(fault => (fault.Begin, fault.End)));

    /// <summary>The random runs cannot judge this, because they allow a page shortly after its fault.</summary>
    [Theory, Trait(Tier.Name, Tier.Sweeps)]
    [MemberData(nameof(Repairs))]
    public void TheRepairOfAFaultOpensNoPage(string begin, string end)
    {
        const int RepairedAt = 483;
        string[] steps =
        [
            .. begin.Split("; ").Select(command => $"60 {command}"),
            .. end.Split("; ").Select(command => $"{RepairedAt} {command}"),
        ];

        var pages = FailingClientsTests.Play(11, string.Join("; ", steps)).GetSentPages(Matrix.Rules);

        Assert.DoesNotContain(pages, page => page.From > RepairedAt);
    }

    private sealed record Fault(string Begin, string End, string? Page = null, int Delay = 0);

    /// <summary>One long fault and up to two more, each steady or in waves, with restarts meanwhile.</summary>
    private sealed class Run
    {
        private readonly Random _random;
        private readonly List<string> _steps = [];
        private readonly List<(Fault Fault, int From, int To)> _faults = [];
        private readonly List<SentRequests> _totals = [];
        private readonly List<SentPage> _pages;
        private readonly string _settings;

        public Run(int seed)
        {
            _random = new(seed);
            var (placement, traffic) = (Choose("", "", "twice", "beside"), Choose("10", "10", "1", "0.2", "0.03"));
            var (first, end) = (Faults[seed % Faults.Length], 60 * Choose(8, 13, 24));
            _settings = $"access {placement} {Choose("", "", "canary")}";
            _steps.AddRange($"0 traffic {traffic}", $"0 noise {Choose("0", "0.1", "1")}");
            AddFault(first, _random.Next(90, 240), end);
            for (var count = Choose(0, 0, 1, 2); count > 0; count--)
            {
                var from = _random.Next(90, end - 120);
                AddFault(Choose(Faults), from, _random.Next(from + 60, end));
            }
            if (_random.Next(3) == 0)
            {
                Repeat(Choose(Restarts), _random.Next(90, 180), end, Choose(40, 300), 4);
            }
            if (_random.Next(3) == 0)
            {
                var pause = _random.Next(90, end);
                _steps.AddRange($"{pause} traffic 0", $"{pause + Choose(30, 200)} traffic {traffic}");
            }
            // One of two replicas may also lose its storage.
            for (var count = _random.Next(3); count > 0; count--)
            {
                var restart =
                    placement == "twice" ? Choose("exporter 2 restart", "exporters resume") : "exporters resume";
                _steps.Add($"{_random.Next(120, end + 120)} {restart}");
            }
            // At two requests a minute, one background error spoils a reading of five minutes.
            var length = end + (traffic == "0.03" ? 2 * Aftermath : Aftermath);
            _pages = PageRulesTests
                .Play(length / 60, string.Join("; ", _steps), _settings, Count)
                .GetSentPages(Matrix.Rules);

            void Count(IncidentRun run)
            {
                for (var second = 0; second <= length; second += Tick)
                {
                    run.At($"{second}", () => _totals.Add(run.Cluster.SendClientRequests()));
                }
            }
        }

        public IEnumerable<string> FindMistakes()
        {
            foreach (var page in _pages)
            {
                var hasFault = _faults.Exists(fault => fault.From <= page.From && page.From <= fault.To + Grace);
                // A failed disk is still a fault after its data was repaired.
                if (!hasFault && page.Alert != "DiskBroken" && CountRequests(page.From - Grace, page.From).Failed == 0)
                {
                    yield return $"{page.Alert} opens at {page.From} s, after the fault";
                }
                if (page.To is null)
                {
                    yield return $"{page.Alert} does not end";
                }
            }
            if (
                _faults is [({ Page: { } alert } only, var from, var to)]
                && from + only.Delay + 240 <= to
                && !IsOpen(to, alert)
            )
            {
                yield return $"{alert} is not open at the end of its fault";
            }
            // Two probes see only some of the outages of a service that is back within 20 s.
            var isCrashLoop = _faults.Exists(one =>
                Regex.IsMatch(one.Fault.Begin, "ACCESS (off|hung)") && one.To - one.From == 15
            );
            var patience = isCrashLoop ? 10 : 5;
            for (var now = 0; now < (_totals.Count - 1) * Tick; now += 30)
            {
                // When a cause has ended, failures are counted anew. Waves of them then need about two minutes.
                var wasPaged = _pages.Exists(page =>
                    page.From <= now && !(page.To <= now - (IsAboutImpact(page) ? 60 : 150))
                );
                if (HaveClientsFailed(now, patience, perMinute: 20) && !wasPaged)
                {
                    yield return $"at {now} s, clients have failed for {patience} minutes without any page";
                }
                // Few failures take longer to count as more than a burst, and only then does the postponement begin.
                // Both begin again when a cause ends.
                var isRecounting =
                    IsOpen(now, "")
                    && _faults.Exists(one => one.Fault.Page is not null && now - one.To is >= 0 and < 17 * 60);
                int? minutes =
                    HaveClientsFailed(now, 15, perMinute: 5) ? 15
                    : HaveClientsFailed(now, 17, perMinute: 2) && !isRecounting ? 17
                    : null;
                if (minutes is not null && !IsOpen(now, "ClientsFail"))
                {
                    yield return $"at {now} s, clients have failed for {minutes} minutes without their page";
                }
            }
        }

        public override string ToString() =>
            $"{string.Join("; ", _steps)} | {_settings}\n  "
            + string.Join(
                ", ",
                _pages.Select(page => $"{page.Alert} {page.GetLabel("subject")} {page.From}-{page.To}")
            );

        /// <summary>A page about dead proxies or access services has the same name, but is about a cause.</summary>
        private static bool IsAboutImpact(SentPage page) =>
            page.Alert.EndsWith("ClientsFail", StringComparison.Ordinal)
            && Regex.IsMatch($"{page.GetLabel("subject")}", "^(requests|clients)");

        private bool IsOpen(int now, string name) =>
            _pages.Exists(page =>
                page.Alert.EndsWith(name, StringComparison.Ordinal) && page.From <= now && !(page.To <= now)
            );

        /// <summary>Whether a fifth of all requests have failed, with a tenth in each minute.</summary>
        private bool HaveClientsFailed(int now, int minutes, int perMinute)
        {
            var counts = Enumerable
                .Range(0, minutes)
                .Select(ago => CountRequests(now - (60 * ago) - 60, now - (60 * ago)))
                .ToList();
            return counts.TrueForAll(count => count.Failed >= Math.Max(perMinute, count.All / 10))
                && 5 * counts.Sum(count => count.Failed) >= counts.Sum(count => count.All);
        }

        private (long All, long Failed) CountRequests(int from, int to)
        {
            var (first, last) = (_totals[Math.Max(0, from) / Tick], _totals[Math.Max(0, to) / Tick]);
            return (last.All - first.All, last.Failed - first.Failed);
        }

        private void AddFault(Fault fault, int from, int to)
        {
            var period = fault.Begin.Contains("broken", StringComparison.Ordinal) ? 0 : Choose(0, 0, 0, 45, 60, 100);
            Repeat(fault, from, to, period == 0 ? to - from : period, period == 0 ? to - from : period / Choose(2, 3));
        }

        private void Repeat(Fault fault, int from, int to, int period, int length)
        {
            // The simulator refuses to stop a member twice, and to change metadata without a quorum.
            if (NeedsRaft(fault) && _faults.Exists(other => NeedsRaft(other.Fault)))
            {
                return;
            }
            var times = Math.Max(1, (to - from) / period);
            _steps.AddRange(fault.Begin.Split("; ").Select(command => $"{from}+{period}*{times} {command}"));
            _steps.AddRange(fault.End.Split("; ").Select(command => $"{from + length}+{period}*{times} {command}"));
            _faults.AddRange(
                Enumerable.Range(0, times).Select(n => (fault, from + (n * period), from + (n * period) + length))
            );

            static bool NeedsRaft(Fault fault) => Regex.IsMatch(fault.Begin, "kill|hang|isolate|broken");
        }

        private T Choose<T>(params T[] choices) => choices[_random.Next(choices.Length)];
    }
}
