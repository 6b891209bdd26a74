using Clustermgr.Admin;
using Clustermgr.Formatting;
using ClustermgrExporter.Commands.Admin;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Commands.Disks;

/// <summary>The command disk show, which describes one disk and can follow its repair.</summary>
internal static class DiskShowCommand
{
    public static Command Create()
    {
        var id = Flag.OptionalArgument("ID", "Id of the disk, as disk list shows it. Example: 5");
        var host = Flag.Text(
            "--host=HOST",
            "All disks of this blobnode, in place of ID. Example: --host=10.1.0.1:8889"
        );
        var watch = Flag.Switch("--watch", "Follow the repair or drop until the disks are empty, or until Ctrl-C");
        return AdminCommand.CreateRead(
            "show",
            """
            Show one disk, or all disks of a blobnode: where it is, what is still on it, and whether it may be pulled out.

            Exit code: 0 it may be pulled out, 1 it may not, 2 unknown (no member answers, there is no such disk, or the
            command line or the file is invalid).

            Example: clustermgr-exporter disk show 5 --config.file=exporter.yaml --cluster=prod-z0
            """,
            [id, host, watch],
            values =>
            {
                var (given, name) = (values.Parse.GetValue(id), values.Given(host)?.Text);
                if (given is null == name is null)
                {
                    values.Errors.Add($"name either a disk, such as 5, or a blobnode with {host.Name}");
                }
                var subject = new DiskSubject(given is null ? null : DiskCommand.ReadId(values, given), name ?? "");
                var watches = values.IsGiven(watch) && values.IsSet(watch);
                return async (session, view, json, ct) =>
                    watches && !await new DiskWatch(session, view, subject).WaitAsync(ct)
                        ? ExitCodes.Findings
                        : await ShowAsync(session, view, subject, json, ct);
            }
        );
    }

    private static async Task<int> ShowAsync(
        AdminSession session,
        ClusterView view,
        DiskSubject subject,
        bool json,
        CancellationToken ct
    )
    {
        if (await DiskCommand.ReadAsync(session, view, states: null, ct) is not { } inventory)
        {
            return ExitCodes.Undetermined;
        }

        var found = inventory
            .Disks.Where(listed => subject.Matches(listed.Disk))
            .OrderBy(listed => listed.Disk.Id)
            .ToList();
        if (found.Count == 0)
        {
            return session.Fail(
                inventory.IsComplete
                    ? $"{view.Cluster.Name} has no {subject}; disk list shows all"
                    : $"{view.Cluster.Name}: {subject} is not among the disks that could be listed"
            );
        }
        await view.Collector.Switches.CollectAsync(ct);
        if (
            view.Collector.Schedulers is { } schedulers
            && view.Analysis.Snapshot.Disks.All.Any(record => record.IsUnderWay && subject.Matches(record.Disk))
        )
        {
            await schedulers.CollectAsync(ct);
        }
        var reports = new List<DiskReport>();
        foreach (var current in found)
        {
            var newer = inventory
                .Disks.Where(other =>
                    other.Disk.Id > current.Disk.Id
                    && (other.Disk.Host, other.Disk.Path) == (current.Disk.Host, current.Disk.Path)
                )
                .MaxBy(other => other.Disk.Id);
            // When showing a whole host, skip disks that have been replaced.
            if (subject.Disk is not null || newer is null)
            {
                Action<string>? printProgress = subject.Disk is null ? null : session.WriteError;
                reports.Add(await DiskReport.CreateAsync(current, newer, view.Collector, printProgress, ct));
            }
        }
        var all = new HostDisksReport(CommandJson.AdminVersion, view.Cluster.Name, subject.Host, [.. reports]);
        session.Out.Write(
            subject.Disk is null ? (json ? CommandJson.Format(all) : all.ToText())
            : json ? CommandJson.Format(reports[0])
            : reports[0].ToText()
        );
        return all.MayBePulled switch
        {
            true => ExitCodes.Done,
            false => ExitCodes.Findings,
            null => ExitCodes.Undetermined,
        };
    }
}

internal sealed record HostDisksReport(int Version, string Cluster, string Host, ImmutableArray<DiskReport> Disks)
{
    /// <summary>Whether every disk of the host can be physically removed; null if unknown.</summary>
    public bool? MayBePulled => Disks.Aggregate((bool?)true, (all, disk) => all & disk.MayBePulled);

    public string ToText() =>
        new PlainLines()
            .Add(
                $"{Cluster}: {Disks.Count(disk => disk.MayBePulled is true)} of "
                    + $"{Pluralizer.Count(Disks.Length, "disk")} of {Host} may be pulled"
            )
            .AddTable([
                ["DISK", "PATH", "STATE", "UNITS", "MAY BE PULLED"],
                .. Disks.Select(report =>
                    ImmutableArray.Create(
                        $"{report.Disk.Id}",
                        report.Disk.Path,
                        report.Disk.State,
                        ReportCell.Count(report.Units).Text,
                        report.DescribeVerdict()
                    )
                ),
            ])
            .ToString();
}
