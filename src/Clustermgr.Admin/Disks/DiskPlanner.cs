using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Admin.Disks;

/// <summary>Plans a disk change, with one write request per disk.</summary>
/// <param name="call">Builds the full command line for a subcommand on the same cluster.</param>
public sealed class DiskPlanner(DiskChangeRequest order, Func<string, string> call, Action<string> reportProgress)
{
    /// <summary>A host that has been down for less than this may just be rebooting.</summary>
    private static readonly TimeSpan RebootTime = TimeSpan.FromMinutes(15);

    /// <summary>The exporter's response is cached, so that a growing downtime does not count as a changed
    /// plan.</summary>
    private Task<ExporterKnowledge?>? _exporter;

    /// <param name="task">The switch of the background task that would move the disks' units.</param>
    public async Task<Plan> PlanAsync(ClusterView view, SwitchReading task, CancellationToken ct)
    {
        var plan = new Plan
        {
            Facts = [$"{view.Cluster.Name}: {PeerLookup.Summarize(view.Analysis)}"],
            Writes = [],
            Guards = GuardResult.Allowed,
            Verify = (_, _) => Task.FromResult(new Observation(false, "nothing was sent")),
            FollowUpCommand = "disk list",
        };
        if (
            await DiskSurvey.ReadAsync(
                order,
                view,
                _exporter ??= view.QueryExporterAsync(view.Cluster, ct),
                reportProgress,
                ct
            )
            is not { } survey
        )
        {
            return plan with { Guards = GuardResult.Refused("the disks and their hosts cannot be listed; try again") };
        }
        var guards = new DiskGuards(survey, call);
        if (guards.FindSelectionError() is { } error)
        {
            return plan with { Guards = GuardResult.Refused(error) };
        }
        var targets = survey.Targets;
        if (targets.IsEmpty)
        {
            var done = survey
                .Named.Where(disk => order.IsDone(disk.State))
                .GroupBy(disk => disk.State.Name, StringComparer.Ordinal);
            return plan with
            {
                NoOpReason = string.Join(
                    "; ",
                    done.Select(same => $"{DiskSurvey.NameWithVerb([.. same])} {same.Key} already")
                ),
            };
        }
        var units = order is { MovesUnits: true, IsOfShardnode: not true }
            ? await VolumeImpactForecast.ReadAsync(survey, view.Collector, reportProgress, ct)
            : null;
        var host = RemovalImpact.NormalizeHost(targets[0].Disk.Host);
        var (downtime, warning) =
            order.Change == DiskChange.Broken
            && survey.Analysis.Services.Hosts.UnusableBlobnodes.Contains(targets[0].Disk.Host)
                ? DescribeDowntime(targets[0].Disk.Host, await _exporter)
                : ([], "");
        return plan with
        {
            Facts = [.. plan.Facts, .. targets.Select(Describe), .. downtime],
            Subject = units is null
                ? ""
                : $"{Pluralizer.Count(units.Units, "unit")} of volumes will be moved within {targets[0].Disk.Idc}",
            Writes = [.. targets.Select(order.CreateRequest)],
            Guards = guards.Check(task, units).WithWarning(warning),
            Verify = (now, stop) => ObserveAsync(now, targets, stop),
            NextStep = DescribeNextStep(targets),
            FollowUpCommand = order.IsOfShardnode is true ? "status" : $"disk list --host={ShellText.Quote(host)}",
        };
    }

    private static (string[] Facts, string Warning) DescribeDowntime(string host, ExporterKnowledge? exporter)
    {
        var risk = $"a reboot can take {RebootTime.TotalMinutes} minutes, and disks that are set broken never return";
        if (exporter is null || !exporter.OfflineFor.TryGetValue(host, out var time))
        {
            return ([], $"it is unknown how long {host} has been down (an exporter knows: --exporter=URL); {risk}");
        }

        var fact = $"the heartbeat of {host} has been expired for at least {DurationText.FormatRough(time)}";
        return time < RebootTime ? ([], $"{fact}; {risk}") : ([fact], "");
    }

    private string Describe(ListedDisk listed) =>
        $"disk {listed.Disk.Id}: {listed.Disk.Path} on {(order.IsOfShardnode is true ? "shardnode" : "blobnode")} "
        + $"{listed.Disk.Host} in {listed.Disk.Idc}, "
        + $"{listed.Condition}{(listed.IsExpired ? ", heartbeat expired" : "")}";

    private string DescribeNextStep(ImmutableArray<ListedDisk> targets) =>
        order switch
        {
            { MovesUnits: false } => "",
            { IsOfShardnode: true } => $"next: follow the repair: {call("status")}",
            _ => $"next: pull no disk before it is empty{(targets.Length > 1 ? "; one is emptied at a time" : "")}: "
                + call($"disk show {NameToWatch(targets)} --watch"),
        };

    private static string NameToWatch(ImmutableArray<ListedDisk> targets) =>
        targets is [var only]
            ? $"{only.Disk.Id}"
            : $"--host={ShellText.Quote(RemovalImpact.NormalizeHost(targets[0].Disk.Host))}";

    private async Task<Observation> ObserveAsync(
        ClusterView view,
        ImmutableArray<ListedDisk> targets,
        CancellationToken ct
    )
    {
        await view.RefreshAsync(ct);
        var listed = order.IsOfShardnode is true
            ? await view.Collector.DiskQueries.ListOfShardnodesAsync(ct)
            : await view.Collector.DiskQueries.ListInUseAsync(targets[0].Disk.Host, ct);
        if (listed is not { } disks)
        {
            return new(false, "the disks cannot be listed");
        }
        // Only disks in use are listed, so a missing disk means that it is broken or dropped.
        var left = targets.RemoveAll(target =>
            disks.FirstOrDefault(current => current.Disk.Id == target.Disk.Id) is { } now
                ? order.IsDone(now.State)
                : order.MovesUnits
        );
        return left.IsEmpty
            ? new(true, $"{DiskSurvey.NameWithVerb(targets)} {order.Goal.Name}")
            : new(false, $"{DiskSurvey.NameWithVerb(left)} not {order.Goal.Name}");
    }
}
