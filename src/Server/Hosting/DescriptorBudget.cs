using System.Runtime.InteropServices;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Metrics.Telemetry;

namespace ClustermgrExporter.Hosting;

/// <summary>Divides the file descriptor limit between polls and incoming connections. Polls have priority, because a
/// poll that cannot open a socket would report a healthy member as down.</summary>
internal static partial class DescriptorBudget
{
    /// <summary>Descriptors for the runtime, log, listener, watched files and DNS: 17 measured, plus
    /// headroom.</summary>
    public const int ForProcess = 64;

    /// <summary>Descriptors per member: one for /stat, plus a share of the linearizable reads from the leader. With
    /// 1,000 clusters, 1.7 to 2.4 per member were measured.</summary>
    public const int PerMember = 3;

    public const int PerScheduler = 1;

    private const int TypicalMembers = 5;

    /// <summary>Enough incoming connections for two Prometheus servers, a browser and health checks, with room to
    /// reconnect before old connections are closed.</summary>
    public const int MinScrapes = 16;

    public const int MaxScrapes = 1024;

    /// <summary>Raises the soft file descriptor limit to the hard limit, as Go programs do.</summary>
    /// <returns>The resulting limit; null if there is none or it cannot be read.</returns>
    public static long? RaiseLimit()
    {
        const int OpenFiles = 7;
        if (OperatingSystem.IsLinux() && GetLimit(OpenFiles, out var limit) == 0 && limit.Soft < limit.Hard)
        {
            _ = SetLimit(OpenFiles, limit with { Soft = limit.Hard }); // on failure the soft limit stays
        }
        return ProcessReading.Read()?.MaxFds;
    }

    /// <summary>Returns the descriptors needed for all polls and the minimum number of scrapes.</summary>
    public static long GetRequired(ExporterConfig config) => ForProcess + ForPolls(config) + MinScrapes;

    /// <summary>Returns a warning if the descriptor limit is too low for the configuration, otherwise null.</summary>
    public static string? FindProblem(ExporterConfig config, long? limit)
    {
        var members = CountMembers(config);
        var need = GetRequired(config);
        if (limit is not { } max || max >= need)
        {
            return null;
        }
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{Pluralizer.Count((int)members, "member")} in {Pluralizer.Count(config.Clusters.Length, "cluster")} "
                + $"need up to {need} file descriptors ({PerMember} a member, "
                + $"{(CountSchedulers(config) > 0 ? $"{PerScheduler} for each scheduler, " : "")}"
                + $"{ForProcess} of its own, {MinScrapes} for scrapes), and this process may open {max}: raise the "
                + $"limit (LimitNOFILE={need} in a systemd unit, --ulimit nofile={need} of a container, ulimit -n "
                + $"{need} in a shell), or distribute the clusters across more exporters"
        );
    }

    public static int ForScrapes(ExporterConfig config, long? limit) =>
        limit is not { } max
            ? MaxScrapes
            : (int)Math.Clamp(max - ForProcess - ForPolls(config), MinScrapes, MaxScrapes);

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetLimit(int resource, out ResourceLimit limit);

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetLimit(int resource, in ResourceLimit limit);

    private static long ForPolls(ExporterConfig config) =>
        (CountMembers(config) * PerMember) + (CountSchedulers(config) * PerScheduler);

    private static long CountSchedulers(ExporterConfig config) =>
        config.SchedulerInterval > TimeSpan.Zero ? config.Clusters.Length : 0;

    /// <summary>Counts the members of all clusters, and assumes a typical count for each unresolved DNS name.</summary>
    private static long CountMembers(ExporterConfig config) =>
        config.Clusters.Sum(cluster =>
            cluster.Members.Length + (cluster.Resolved ? 0 : TypicalMembers * (long)cluster.Sources.Length)
        );

    private readonly record struct ResourceLimit(ulong Soft, ulong Hard);
}
