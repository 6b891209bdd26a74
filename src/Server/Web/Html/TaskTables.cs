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
        var keys = Markup.Join(unknown.Select(entry => Markup.From($"<code>{entry.Key}</code>")), ", ");
        var rest =
            unknown.Count == 0
                ? null
                : Markup.From($"""<p class="none" data-key="unknown">{PageMessages.SwitchesUnknown} {keys}.</p>""");
        var known = TaskReports.Switches(snapshot, switches.Except(unknown));
        return known.Rows.IsEmpty
            ? rest ?? Markup.From($"""<p class="none">{PageMessages.SwitchesNotRead}</p>""")
            : Markup.Join([Table.Render(PageMessages.SwitchesCaption, known), rest]);
    }

    public static Markup Services(HostAnalysis analysis)
    {
        var (snapshot, services) = (analysis.Snapshot, TaskReports.Services(analysis));
        return services.Rows.IsEmpty
            ? HtmlText.Note(DescribeMissingServices(snapshot), "services")
            : Markup.Join([Table.Render(PageMessages.ServicesCaption, services), Scheduler(snapshot)]);
    }

    private static Message DescribeMissingServices(ClusterSnapshot snapshot) =>
        snapshot.ToWallClock(snapshot.Services.ListedAt) is not { } read ? PageMessages.ServicesNotRead
        : snapshot.Services.IsNoneRegistered ? PageMessages.NoService(TimeText.Ago(read))
        : PageMessages.ServicesStale(TimeText.Ago(read));

    private static Markup? Scheduler(ClusterSnapshot snapshot)
    {
        var state = HtmlText.Highlight(
            snapshot.Scheduler.LeaderAnswers is false,
            Markup.FromText(snapshot.Scheduler.Describe())
        );
        return snapshot.Settings.SchedulerInterval == TimeSpan.Zero
            ? null
            : Markup.From($"""<p data-key="scheduler">Scheduler: {state}.</p>""");
    }

    public static Markup Volumes(VolumeReading? volumes)
    {
        if (volumes is null)
        {
            return HtmlText.Note(PageMessages.VolumesNeedLeader, "volumes");
        }
        (Message Name, long? Count)[] counts =
        [
            (PageMessages.VolumesRegistered, volumes.Total),
            (PageMessages.VolumesAllocatable, volumes.Allocatable),
            (PageMessages.VolumesIdle, volumes.Idle),
            (PageMessages.VolumesActive, volumes.Active),
            (PageMessages.VolumesLocked, volumes.Locked),
            (PageMessages.VolumesUnlocking, volumes.Unlocking),
        ];
        return new VolumesTemplate { Counts = counts };
    }
}
