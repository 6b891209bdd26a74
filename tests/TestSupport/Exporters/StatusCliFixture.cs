using ClustermgrExporter.Terminal;
using Serilog.Events;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Runs the status command against simulated or scripted members, on a manual clock.</summary>
internal sealed class StatusCliFixture(ManualClock? clock = null)
{
    public ManualClock Clock { get; } = clock ?? new ManualClock();

    /// <summary>Collects log messages of level Error.</summary>
    public RecordedLog Log { get; } = new(LogEventLevel.Error);

    /// <summary>Scans all volumes, like the --volumes flag.</summary>
    public bool Scans { get; init; }

    public bool NeedsProof { get; init; }

    /// <summary>Whether the reports have only the <see cref="GoldenSwitches"/>.</summary>
    public bool IsGolden { get; init; }

    /// <summary>Simulated duration of the last run.</summary>
    public TimeSpan Took { get; private set; }

    /// <summary>Creates an idle cluster in which member 1 is the leader in term 7.</summary>
    public SimulatedCluster Simulated(int members = 3) =>
        new(
            new SimulatorOptions
            {
                Members = members,
                FirstLeader = 1,
                FirstTerm = 7,
                WritesPerSecond = 0,
            },
            Clock
        );

    /// <summary>Creates healthy members a, b and c. A non-null result of <paramref name="instead"/> overrides a
    /// response.</summary>
    public ScriptedMembers Scripted(
        Func<ScriptedMembers, string, string, CancellationToken, Task<(int, string)?>?> instead
    )
    {
        var members = new ScriptedMembers(Clock);
        members.Instead = (member, path, ct) =>
            instead(members, member, path, ct)
            ?? Task.FromResult<(int, string)?>(
                path switch
                {
                    "/config/get?key=vol_inspect" => (404, """{"error":"Not Found"}"""),
                    "/service/list" => (200, """{"nodes":null}"""),
                    _ => null,
                }
            );
        return members;
    }

    public static ClusterConfig Config(SimulatedCluster cluster, string name = "prod-z0", params int[] only) =>
        new()
        {
            Name = name,
            Members =
            [
                .. cluster
                    .Members.Where(member => only.Length == 0 || only.Contains((int)member.Id))
                    .Select(member => new MemberConfig(member.HttpHost, new Uri($"http://{member.HttpHost}"))),
            ],
            Role = only.Length == 1 ? new LoneSidecar() : new CentralExporter(),
        };

    /// <summary>Runs status for one cluster and returns its output and exit code.</summary>
    public (string Output, int ExitCode) Status(SimulatedCluster cluster, params int[] only)
    {
        var judged = Judge(_ => new SimulatorHandler([cluster], Clock), Config(cluster, "prod-z0", only));
        return (
            StatusText.Format(judged, TerminalFormat.Pipe),
            new ExitRule(Severity.Ticket).GetCode(Assert.Single(judged))
        );
    }

    public StatusReport[] Judge(Func<ClusterConfig, HttpMessageHandler> transport, params ClusterConfig[] clusters) =>
        Judge(transport, clusters, Removal.Nothing);

    /// <param name="without">The hosts, disks or racks whose removal to simulate, as with --without-host.</param>
    public StatusReport[] Judge(
        Func<ClusterConfig, HttpMessageHandler> transport,
        ClusterConfig cluster,
        Removal without
    ) => Judge(transport, [cluster], without);

    private StatusReport[] Judge(
        Func<ClusterConfig, HttpMessageHandler> transport,
        ClusterConfig[] clusters,
        Removal without
    )
    {
        var began = Clock.GetUtcNow();
        var polling = new StatusPoll(new ExporterConfig { Clusters = [.. clusters] }, transport, Clock, Log.Logger)
        {
            SimulatedRemoval = without,
            Volumes = Scans,
            NeedsProof = NeedsProof,
        }.PollAsync(_ => true, TestContext.Current.CancellationToken);
        var reports = Clock.RunToEnd(polling, atOnce: TimeSpan.FromMinutes(1));
        Took = Clock.GetUtcNow() - began;
        return
        [
            .. clusters
                .Select(cluster => reports[cluster.Name])
                .Select(report => IsGolden ? GoldenSwitches.Limit(report) : report),
        ];
    }
}
