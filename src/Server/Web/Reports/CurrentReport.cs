using System.Text.Json.Serialization;
using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web.Hosts;

namespace ClustermgrExporter.Web.Reports;

/// <summary>What is open in a cluster now, as one would hand it over. A list is null if it is not known.</summary>
internal sealed class CurrentReport(ClusterStatus status)
{
    public IEnumerable<OpenAlert>? Pages => List(isPage: true);

    public IEnumerable<OpenAlert>? Tickets => List(isPage: false);

    /// <summary>The pages and tickets that wait for their delay.</summary>
    public IEnumerable<PendingAlert>? Pending =>
        Alerts
            ?.Where(alert => !alert.IsFiring)
            .Select(alert => new PendingAlert(alert.Name, alert.Subject, alert.Sentence, alert.IsPage));

    public IEnumerable<string>? TasksOff =>
        TaskSwitches.GetRelevant(status.Snapshot).ToList() is var switches
        && switches.Exists(entry => entry.State == SwitchState.Unknown)
            ? null
            : switches.Where(entry => entry.State != SwitchState.Enabled).Select(entry => entry.Key);

    public IEnumerable<MovingDisk>? UnderWay =>
        Disks is not { } disks
            ? null
            : from record in disks
            where record.IsUnderWay
            let progress = status.Snapshot.Disks.Progress.GetValueOrDefault(record.Disk.Id)
            select new MovingDisk(
                JsonText.FormatId(record.Disk.Id),
                record.Disk.Host,
                record.Disk.Path,
                record.State.Name,
                progress?.Done,
                progress?.Total,
                progress is null
                    ? Messages.RemainingUnknown
                    : ProgressFacts.DescribeOutlook(status.Analysis.Storage, progress)
            );

    /// <summary>The disks that may be pulled, and have not been replaced.</summary>
    public IEnumerable<SpentDisk>? MayBePulled =>
        SelectDisks(mayBePulled: true)?.Select(disk => new SpentDisk(JsonText.FormatId(disk.Id), disk.Host, disk.Path));

    /// <summary>The IDs of the disks for which only disk show can tell whether they may be pulled.</summary>
    public IEnumerable<string>? Undecided => SelectDisks(mayBePulled: null)?.Select(disk => JsonText.FormatId(disk.Id));

    private IEnumerable<DiskReading>? SelectDisks(bool? mayBePulled) =>
        Disks
            ?.Where(record =>
                new ShownDisk(status.Analysis.Storage, record.Disk.Host, record, null).DecidePull().MayBePulled
                == mayBePulled
            )
            .Select(record => record.Disk);

    private IEnumerable<DiskRecord>? Disks =>
        DiskStates.Listed.All(status.Snapshot.Disks.Has) ? status.Snapshot.Disks.Disks : null;

    private IEnumerable<Alert>? Alerts =>
        status is { Evaluated: null } or { Snapshot.PolledOnce: false } ? null : status.Alerts;

    private IEnumerable<OpenAlert>? List(bool isPage) =>
        Alerts
            ?.Where(alert => alert.IsFiring && alert.IsPage == isPage)
            .Select(alert => new OpenAlert(alert.Name, alert.Subject, alert.Sentence));
}

internal sealed record PendingAlert(string Name, string Subject, string Sentence, bool Page);

internal sealed record OpenAlert(string Name, string Subject, string Sentence);

internal sealed record MovingDisk(
    string Id,
    string Host,
    string Path,
    string State,
    long? Done,
    long? Total,
    [property: JsonIgnore] Message Words
)
{
    public string Outlook => $"{Words}";
}

internal sealed record SpentDisk(string Id, string Host, string Path);
