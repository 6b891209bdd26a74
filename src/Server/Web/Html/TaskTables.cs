using Clustermgr.Analysis;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Stat;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Reports;

namespace ClustermgrExporter.Web.Html;

internal static class TaskTables
{
    /// <summary>Renders the task switches. Switches whose state is unknown are listed in one line below the
    /// table.</summary>
    public static Markup Switches(ClusterSnapshot snapshot)
    {
        var switches = TaskSwitches.GetPresent(snapshot).ToList();
        var unknown = switches
            .Where(entry => TaskSwitches.GetState(entry.Key, entry.Reading) == SwitchState.Unknown)
            .ToList();
        var keys = Markup.Join(unknown.Select(entry => Tag.Plain("code", entry.Key)), ", ");
        var rest =
            unknown.Count == 0
                ? null
                : HtmlText.Note(Markup.Join([UiMessages.SwitchesUnknown, " ", keys, "."]), "unknown");
        var known = TaskReports.Switches(snapshot, switches.Except(unknown));
        return known.Rows.IsEmpty
            ? rest ?? Tag.Paragraph("none", UiMessages.SwitchesNotRead)
            : Markup.Join([Table.Render(UiMessages.SwitchesCaption, known), rest]);
    }

    public static Markup Services(HostAnalysis analysis)
    {
        var (snapshot, services) = (analysis.Snapshot, TaskReports.Services(analysis));
        return services.Rows.IsEmpty
            ? HtmlText.Note(DescribeMissingServices(snapshot), "services")
            : Markup.Join([Table.Render(UiMessages.ServicesCaption, services), Scheduler(snapshot)]);
    }

    private static Message DescribeMissingServices(ClusterSnapshot snapshot) =>
        snapshot.ToWallClock(snapshot.Services.ListedAt) is not { } read ? UiMessages.ServicesNotRead
        : snapshot.Services.IsNoneRegistered ? UiMessages.NoService(TimeText.Ago(read))
        : UiMessages.ServicesStale(TimeText.Ago(read));

    private static Markup? Scheduler(ClusterSnapshot snapshot)
    {
        var state = HtmlText.Highlight(snapshot.Scheduler.LeaderAnswers is false, snapshot.Scheduler.Describe());
        return snapshot.Settings.SchedulerInterval == TimeSpan.Zero
            ? null
            : Tag.Create("p", [("data-key", "scheduler")], "Scheduler: ", state, ".");
    }

    public static Markup Volumes(VolumeReading? volumes)
    {
        if (volumes is null)
        {
            return HtmlText.Note(UiMessages.VolumesNeedLeader, "volumes");
        }
        (Message Name, long? Count)[] counts =
        [
            (UiMessages.VolumesRegistered, volumes.Total),
            (UiMessages.VolumesAllocatable, volumes.Allocatable),
            (UiMessages.VolumesIdle, volumes.Idle),
            (UiMessages.VolumesActive, volumes.Active),
            (UiMessages.VolumesLocked, volumes.Locked),
            (UiMessages.VolumesUnlocking, volumes.Unlocking),
        ];
        return new VolumesTemplate { Counts = counts };
    }

    public static Markup? Work(ClusterAnalysis analysis) =>
        new SchedulerDocument(analysis).DescribeWork() is { } work
            ? Tag.Keyed("work", Tag.Paragraph("hint", work))
            : null;
}
