using Clustermgr.Admin;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;

namespace ClustermgrExporter.Commands.Disks;

/// <summary>Shows the progress of a disk repair or drop on stderr. A terminal gets one line that is updated in place;
/// other outputs get a line per change.</summary>
internal sealed class DiskWatch(AdminSession session, ClusterView view, DiskSubject subject)
{
    private const int BarWidth = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private string _shown = "";
    private ulong _disk;

    /// <summary>Waits until no selected disk is being repaired or dropped. Returns false if the wait was
    /// cancelled.</summary>
    public async Task<bool> WaitAsync(CancellationToken ct)
    {
        try
        {
            while (await PollAsync(ct) is { } line)
            {
                Show(line);
                await Task.Delay(Interval, session.Time, ct);
            }
            return true;
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            return false;
        }
        finally
        {
            if (session.IsTerminal && _shown.Length > 0)
            {
                session.Error.WriteLine();
            }
        }
    }

    /// <summary>Returns the current progress line, or null if there is nothing left to wait for.</summary>
    private async Task<string?> PollAsync(CancellationToken ct)
    {
        // A refresh after an election may reset the state. Keep the earlier progress, which the rate is computed from.
        var earlier = view.Analysis.Snapshot.Disks.Progress;
        await view.RefreshAsync(ct);
        view.Collector.State.Apply(before => before with { Disks = before.Disks with { Progress = earlier } });
        if (!await view.Collector.Disks.CollectAsync(ct))
        {
            return $"{subject}: no quorum answers; trying again";
        }
        await view.Collector.Switches.CollectAsync(ct);
        if (view.Collector.Schedulers is { } schedulers && await view.Collector.Services.CollectAsync(ct))
        {
            await schedulers.CollectAsync(ct);
        }
        var analysis = view.Analysis;
        var disks = analysis.Snapshot.Disks;
        var waiting = disks
            .All.Where(entry =>
                entry.IsUnderWay
                && subject.Matches(entry.Disk)
                && disks.Progress.GetValueOrDefault(entry.Disk.Id) is not { IsDone: true }
            )
            .ToList();
        if (waiting.Count == 0)
        {
            if (disks.Progress.GetValueOrDefault(_disk) is { IsDone: true, Total: > 0 } done)
            {
                Show(Describe(done));
            }
            return null;
        }
        // Show the disk whose units are currently being moved.
        var record = waiting.MaxBy(entry =>
            (entry.State == DiskState.Repairing, disks.Progress.GetValueOrDefault(entry.Disk.Id)?.Done > 0)
        )!;
        _disk = record.Disk.Id;
        var others = subject.Disk is null ? $"{Pluralizer.Count(waiting.Count, "disk")} left; " : "";
        if (disks.Progress.GetValueOrDefault(_disk) is not { } progress)
        {
            return $"{others}disk {_disk}: {record.State.Name}; its units are not counted yet";
        }

        var end = ProgressFacts.EstimateRemaining(analysis.Storage, progress) is { TotalDays: < 1 } left
            ? string.Create(CultureInfo.InvariantCulture, $", done at {analysis.Snapshot.WallClockAt + left:HH:mm} UTC")
            : "";
        var which = subject.Disk is null ? $"{others}disk {_disk}: " : "";
        return $"{which}{Describe(progress)}; {ProgressFacts.DescribeOutlook(analysis.Storage, progress)}{end}";
    }

    private static string Describe(DiskProgress progress)
    {
        var bar = new string('#', (int)(BarWidth * progress.Done / progress.Total)).PadRight(BarWidth, '.');
        return $"[{bar}] {progress.Done} moved, {Pluralizer.Count(progress.Left, "unit")} left";
    }

    private void Show(string line)
    {
        if (line == _shown)
        {
            return;
        }
        if (session.IsTerminal)
        {
            session.Error.Write($"\r{Printable.From(line).PadRight(_shown.Length)}");
        }
        else
        {
            session.WriteError(line);
        }
        _shown = line;
    }
}
