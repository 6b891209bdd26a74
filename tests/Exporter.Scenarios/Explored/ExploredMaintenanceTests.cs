using System.Collections.Concurrent;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Asks status --without-… at random moments. If the answer is "safe", the test stops what it asked about, and
/// looks for harm. EXPLORE selects the seeds, as for <see cref="ExploredTests"/>.</summary>
public sealed class ExploredMaintenanceTests
{
    /// <summary>A question comes just after a member has died (174), after a blobnode has started without a disk
    /// (6096), and after a host (198) or the leading scheduler (8196) has died behind a firewall.</summary>
    private const string RareSeeds = "174,198,6096,8196";

    /// <summary>A reboot. A member that stays away for ten minutes pages.</summary>
    private const int StopSeconds = 240;

    private const int MaxQuestions = 4;

    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan CalmAfter = TimeSpan.FromMinutes(5);

    /// <summary>{0} is a member, {1} a blobnode, {2} a disk and {3} an IDC.</summary>
    private static readonly Fault[] Stops = [new("kill {0}", "start {0}"), new("host {1} off", "host {1} on")];

    /// <inheritdoc cref="Stops"/>
    private static readonly Fault[] Faults =
    [
        .. Stops,
        .. Stops,
        new("hang {0}", "resume {0}"),
        new("vanish {0}", "start {0}"),
        new("isolate {0}", "heal {0}"),
        new("process {1} hung", "process {1} none"),
        new("host {3} off", "host {3} on"),
        new("idc {3} off", "idc {3} on"),
        new("io {2} failing", "disk {2} repaired; replace {2}"),
        new("service PROXY off {3}", "service PROXY on {3}"),
        new("service SCHEDULER off z0", "service SCHEDULER on z0"),
        new("process {1} blocked", "process {1} none", NeedsProbes: true),
        new("process {1} starting", "process {1} none", NeedsProbes: true),
        new("io {2} hung", "io {2} none", NeedsProbes: true),
        new("mount {2} off", "mount {2} on", NeedsProbes: true),
    ];

    [Fact, Trait(Tier.Name, Tier.Explore)]
    public void StoppingWhatIsCalledSafeDoesNoHarmAndACalmSiteIsSafe()
    {
        var seeds = ExploredTests.SelectSeeds(
            Environment.GetEnvironmentVariable("EXPLORE") ?? Sweep.Choose(RareSeeds, $"1-150,{RareSeeds}")
        );
        var runs = new ConcurrentBag<Run>();

        Parallel.ForEach(
            Partitioner.Create(seeds, EnumerablePartitionerOptions.NoBuffering),
            new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            seed => runs.Add(Play((int)seed, stops: true))
        );

        ExploredTests.Report(
            $"{runs.Count} sites asked about maintenance: {runs.Count(run => run.WasSafe)} got \"safe\", "
                + $"and {runs.Count(run => run.MustBeSafe)} had to"
        );
        var mistakes = string.Join('\n', runs.Select(run => run.Mistake).OfType<string>());
        Assert.True(mistakes.Length == 0, mistakes);
    }

    /// <param name="stops">False to play the same seed without the stop.</param>
    private static Run Play(int seed, bool stops)
    {
        var random = new Random(seed);
        using var site = new MaintenanceSite(random);
        site.Pass(random.Next(60, 180));
        // Half of the questions come within 70 s, and short waits are as common as long ones.
        var isSoon = random.Next(2) == 0;
        var (ends, changedAt) = Disturb(site, random, isRolling: isSoon && random.Next(3) == 0);
        site.Pass(isSoon ? (int)Math.Pow(70, random.NextDouble()) : random.Next(70, 700));

        var (question, mustBeSafe) = (default(Question), false);
        for (var tries = 0; question is null && tries < MaxQuestions; tries++)
        {
            // An operator who has just stopped a member asks about the next one.
            var next = ChooseQuestion(
                site,
                random,
                isOfMember: tries == 0 && site.Cluster.Members.Any(member => member.Stopped)
            );
            mustBeSafe =
                next.IsOfBlobnode
                && site is { HasSpareHost: true, HasDefaultPutQuorum: true }
                && ends.Count == 0
                && site.Pages.Values.Append(changedAt).All(at => site.Cluster.Age - at >= CalmAfter);
            question = site.IsSafe(next.Flag) ? next : null;
            if (question is null && mustBeSafe)
            {
                return new(WasSafe: false, mustBeSafe, Report("a calm site is not called safe"), []);
            }
        }
        if (question is null)
        {
            return new(WasSafe: false, mustBeSafe, null, []);
        }

        var abilities = site.ListAbilities();
        site.LongestElection = TimeSpan.Zero;
        var stopped = stops ? question.Processes : [];
        stopped.ForEach(process => site.Do(process.Stop));
        abilities.ExceptWith(site.ListAbilities());
        site.Pass(StopSeconds);
        stopped.ForEach(process => site.Do(process.Start));
        site.Pass(120);

        var pages = site.Pages.Keys.Where(page => !question.Excuses(page)).ToList();
        var further = stops && pages.Count > 0 ? pages.Except(Play(seed, stops: false).Pages).ToList() : [];
        var harm =
            site.LongestElection > MaxElection ? "the quorum is lost"
            : abilities.Count > 0 ? $"clients cannot {abilities.First()}"
            : further.Count > 0 ? $"it pages: {string.Join(", ", further)}"
            : null;
        return new(WasSafe: true, mustBeSafe, Report(harm), pages);

        string? Report(string? mistake) => mistake is null ? null : $"EXPLORE={seed}: {mistake}\n  {site}";
    }

    /// <summary>Begins up to two faults, and ends some. Returns the commands that would end the others, and the time of
    /// the last change.</summary>
    /// <param name="isRolling">True to stop one member or blobnode, as the previous step of a rolling restart.</param>
    private static (List<string> Ends, TimeSpan ChangedAt) Disturb(MaintenanceSite site, Random random, bool isRolling)
    {
        var (ends, cluster, changedAt) = (new List<string>(), site.Cluster, -CalmAfter);
        var faults = isRolling ? Stops : [.. Faults.Where(fault => site.HasProbes || !fault.NeedsProbes)];
        for (var count = isRolling ? 1 : random.GetItems([0, 1, 1, 1, 1, 2], 1)[0]; count > 0; count--)
        {
            var fault = faults[random.Next(faults.Length)];
            var running = cluster.Members.Where(member => member.Listening).ToList();
            object[] subjects =
            [
                running[random.Next(running.Count)].Id,
                1 + random.Next(cluster.Blobnodes.Count),
                1 + random.Next(3 * cluster.Blobnodes.Count),
                $"z{random.Next(3)}",
            ];
            site.Pass(random.Next(120));
            site.Do(string.Format(CultureInfo.InvariantCulture, fault.Begin, subjects));
            ends.Add(string.Format(CultureInfo.InvariantCulture, fault.End, subjects));
            if (!isRolling && random.Next(5) < 2)
            {
                site.Pass((int)(5 * Math.Pow(80, random.NextDouble())));
                site.Do(ends[^1]);
                ends.RemoveAt(ends.Count - 1);
            }
            changedAt = cluster.Age;
        }
        return (ends, changedAt);
    }

    private static Question ChooseQuestion(MaintenanceSite site, Random random, bool isOfMember)
    {
        var cluster = site.Cluster;
        var blobnode = new Uri(cluster.Blobnodes[random.Next(cluster.Blobnodes.Count)]);
        var member = new Uri($"http://{cluster.Members[random.Next(cluster.Members.Count)].HttpHost}");
        var service = new Uri(
            random.GetItems(["http://10.2.0.1:9800", "http://10.2.1.1:9800", "http://10.3.1.1:9600"], 1)[0]
        );
        var (disk, idc) = (1 + random.Next(3 * cluster.Blobnodes.Count), random.Next(3));
        return (isOfMember ? random.Next(5, 9) : random.Next(12)) switch
        {
            < 5 => AskAboutMachine(blobnode.Authority, blobnode.Host),
            < 8 => AskAboutMachine(member.Host, member.Host),
            8 => AskAboutProcess(member.Authority),
            9 => AskAboutProcess(service.Authority),
            _ when random.Next(4) > 0 => new(
                $"--without-disk={disk}",
                [($"disk {disk} broken", $"disk {disk} repaired")]
            )
            {
                Excuses = page => Regex.IsMatch(page, $@"^DiskBroken .*\bdisk {disk}\b"),
            },
            _ => new(
                $"--without-idc=z{idc}",
                site.FindProcesses(address => address.StartsWith($"10.1.{idc}.", StringComparison.Ordinal))
            ),
        };

        Question AskAboutMachine(string name, string machine)
        {
            var processes = site.FindProcesses(address => address.Split(':')[0] == machine);
            return new($"--without-host={name}", processes)
            {
                IsOfBlobnode = machine == blobnode.Host && processes.Count == 1,
            };
        }

        Question AskAboutProcess(string name) =>
            new($"--without-host={name}", site.FindProcesses(address => address == name));
    }

    /// <param name="NeedsProbes">Whether limits.md calls the fault unseen without probes.</param>
    private sealed record Fault(string Begin, string End, bool NeedsProbes = false);

    private sealed record Question(string Flag, List<(string Stop, string Start)> Processes)
    {
        /// <summary>Whether the machine runs only a blobnode.</summary>
        public bool IsOfBlobnode { get; init; }

        /// <summary>Selects the pages that the stop may raise.</summary>
        public Func<string, bool> Excuses { get; init; } = _ => false;
    }

    private sealed record Run(bool WasSafe, bool MustBeSafe, string? Mistake, List<string> Pages);
}
