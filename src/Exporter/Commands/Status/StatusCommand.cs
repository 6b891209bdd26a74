using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Logging;
using ClustermgrExporter.Terminal;
using Serilog.Core;
using Serilog.Events;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The command status, which checks clusters once or repeatedly, by itself or through an exporter.</summary>
internal static class StatusCommand
{
    private const string Help = """
        Print what is wrong, with the names of the alerts.

        It shows what the exporter sees, or checks the members once if none watches them.

        Only an exporter knows alerts that need a history, such as a stalled repair.
        One --clustermgr.url is enough: the others are found at the hosts of the leader's list, with the same port.

        Exit code: 0 healthy, 1 something is wrong, 2 unknown (no member answers, members may belong to
        different clusters, or the command line or the file is invalid). Of several clusters, the highest code counts.
        --fail-on and --exit-codes change them.

        Example: clustermgr-exporter status --config.file=exporter.yaml --cluster=prod-z0
        """;

    private static readonly TimeSpan ExporterAnswersWithin = TimeSpan.FromSeconds(1);

    public static Command Create()
    {
        var clusters = new ClusterFlags(takesSeveral: true);
        var flags = new StatusFlags();
        return new CliCommand("status", Help, [.. clusters.All, .. flags.All], (values, session) =>
        {
            var loaded = clusters.HasSource(values) || !flags.NamesExporter(values) ? clusters.Load(values) : null;
            var options = flags.Read(values, loaded?.Config, session);
            if (loaded is null && options.Scans)
            {
                values.Errors.Add("volumes are read from the members; give --config.file or --clustermgr.url");
            }
            values.UsageCode = options.Exit.Unknown;
            return async ct =>
            {
                // Log only internal errors: the report already shows the cluster problems that serve would log.
                await using var log = LoggingSetup.Create(LogEventLevel.Error, LogFormat.Logfmt);
                try
                {
                    if (loaded is null)
                    {
                        return await ShowAsync(
                            _ => ExporterAlerts.FetchReportsAsync(options.Exporter!, clusters.GetNames(values), ct),
                            options,
                            session,
                            ct
                        );
                    }
                    var config = await ClusterFlags.ResolveAsync(loaded, session, strict: false, ct);
                    return await PollAsync(config!, options, session, log, ct);
                }
                catch (Exception e) when (e is InvalidDataException or ExporterException)
                {
                    session.Fail(e.Message);
                    return options.Exit.Unknown;
                }
                catch (OperationCanceledException) when (ct.IsCancellationRequested)
                {
                    session.Error.WriteLine("interrupted before every member responded");
                    return options.Exit.Unknown;
                }
                catch (Exception e) when (e is not OutputLostException)
                {
                    // An unhandled exception would exit with 1, which means that the cluster is unhealthy.
                    log.Error(e, "a bug in this program; please report it");
                    return options.Exit.Unknown;
                }
            };
        });
    }

    /// <summary>Polls and prints once, or repeatedly with --watch. Returns the exit code for the last report.</summary>
    private static async Task<int> ShowAsync(
        Func<bool, Task<IClusterReport[]>> read,
        StatusOptions options,
        AdminSession session,
        CancellationToken ct
    )
    {
        var screen = new StatusScreen(options, ProgramConsole.Size, session.Environment);
        int? last = null;
        try
        {
            while (true)
            {
                var reports = await read(last is null);
                session.Out.Write(screen.Next(reports));
                last = options.Exit.GetCode(reports);
                if (options.Watch is not { } interval)
                {
                    return last.Value;
                }
                await Task.Delay(interval, ct);
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested && last is not null)
        {
            return last.Value;
        }
    }

    private static Task<int> PollAsync(
        ExporterConfig config,
        StatusOptions options,
        AdminSession session,
        Logger log,
        CancellationToken ct
    )
    {
        var poll = new StatusPoll(config, session.CreateReadTransport, session.Time, log)
        {
            Exporter = new(options.Exporter, session),
            Volumes = options.ScansAll,
            NeedsProof = options.Exit.TellsPagesApart,
            SimulatedRemoval = options.SimulatedRemoval,
            Progress = text => session.Error.WriteLine(text),
        };
        return ShowAsync(
            isFirst => HeartbeatWait.CheckAsync(() => CheckAsync(isFirst), options.Exit, session, ct),
            options,
            session,
            ct
        );

        Task<IClusterReport[]> CheckAsync(bool isFirst) =>
            FetchAsync(config, options, session, (targets, stop) => PollAsync(targets, isFirst, stop), ct);

        Task<IReadOnlyDictionary<string, StatusReport>> PollAsync(
            ImmutableArray<ClusterConfig> targets,
            bool isFirst,
            CancellationToken stop
        ) =>
            SlowWork.AwaitWithNoticeAsync(
                poll.PollAsync(targets.Contains, stop),
                $"asking {Pluralizer.Count(targets.Sum(cluster => cluster.Members.Length), "member")} …",
                isFirst && ProgramConsole.Size() is not null ? session.Error.WriteLine : _ => { },
                TimeProvider.System
            );
    }

    /// <summary>Queries the exporter, then polls the clusters that it has no report for. If the exporter is slow,
    /// polling starts in parallel, because a Nagios check times out after ten seconds.</summary>
    private static async Task<IClusterReport[]> FetchAsync(
        ExporterConfig config,
        StatusOptions options,
        AdminSession session,
        Func<ImmutableArray<ClusterConfig>, CancellationToken, Task<IReadOnlyDictionary<string, StatusReport>>> poll,
        CancellationToken ct
    )
    {
        var clusters = config.Clusters;
        if (options.Exporter is not { } exporter)
        {
            var own = await poll(clusters, ct);
            return [.. clusters.Select(cluster => AddAlerts(own[cluster.Name], null))];
        }
        var fetching = ExporterAlerts.FetchAsync(
            exporter,
            clusters.Select(cluster => cluster.Name),
            ct,
            session.CreateExporterTransport?.Invoke()
        );
        using var cancelPolling = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var isQuick = await Task.WhenAny(fetching, Task.Delay(ExporterAnswersWithin, ct)) == fetching;
        var meanwhile = isQuick ? null : poll(clusters, cancelPolling.Token);
        var fetched = await fetching;
        var unreported = clusters.RemoveAll(cluster => FindReport(cluster) is not null);
        if (meanwhile is not null && unreported.Length < clusters.Length)
        {
            await cancelPolling.CancelAsync();
            await ((Task)meanwhile).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            meanwhile = null;
        }
        if (options.Exit.OnlyFiring && clusters.All(cluster => FindAlerts(cluster) is null))
        {
            throw new ExporterException(StatusFlags.NeedsExporter);
        }
        var polled = await (meanwhile ?? poll(unreported, ct));
        return
        [
            .. clusters.Select(cluster => FindReport(cluster) ?? AddAlerts(polled[cluster.Name], FindAlerts(cluster))),
        ];

        ExporterAlerts? FindAlerts(ClusterConfig cluster) =>
            exporter.IsGuessed && !fetched.Polls(cluster) ? null : fetched.ForCluster(cluster.Name);

        IClusterReport? FindReport(ClusterConfig cluster) =>
            options.Scans || (exporter.IsGuessed && !fetched.WatchesAll(cluster))
                ? null
                : FindAlerts(cluster)?.FindReport(cluster.Name);
    }

    private static StatusReport AddAlerts(StatusReport report, ExporterAlerts? alerts) =>
        (
            report with
            {
                Alerts = alerts,
                Notes = alerts?.Note is { } note ? report.Notes.Add(note) : report.Notes,
            }
        ).CheckIncompleteWrites();
}
