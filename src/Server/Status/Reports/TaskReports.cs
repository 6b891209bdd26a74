using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Reports;

internal static class TaskReports
{
    /// <summary>Builds the table of task switches. It shows raw values, because only the exact value "true" enables a
    /// task.</summary>
    public static ReportTable Switches(ClusterSnapshot snapshot, IEnumerable<SwitchRecord> switches) =>
        new TableBuilder<SwitchRecord>(switches)
            .Add(UiMessages.Switch, entry => new(entry.Key) { Html = Tag.Plain("code", entry.Key) })
            .Add(UiMessages.State, entry => ReportCell.State(LabelNames.ToLabel(GetState(entry)), IsOdd(entry)))
            .Add(UiMessages.Value, Value)
            .Add(UiMessages.Expected, Expected)
            .AddAge(UiMessages.Read, entry => snapshot.ToWallClock(entry.KnownAt))
            // On narrow screens the CSS class "usual" hides the details of a switch that is enabled as expected.
            .Build("switches", cssClass: entry => IsUsual(entry) ? "usual" : "");

    public static ReportTable Services(HostAnalysis analysis) =>
        new TableBuilder<IGrouping<string, ServiceCount>>(analysis.Snapshot.Services.Counts.GroupBy(idc => idc.Service))
            .Add(UiMessages.Service, idcs => idcs.Key)
            .Add(UiMessages.Online, Online)
            .Add(UiMessages.Offline, Offline)
            .Add(UiMessages.HostsOffline, idcs => OfflineHosts(analysis.Snapshot, idcs))
            .Add(UiMessages.ProcessStates, idcs => ProcessStates(analysis, idcs.Key))
            .Build("services");

    private static SwitchState GetState(SwitchRecord entry) => TaskSwitches.GetState(entry.Key, entry.Reading);

    private static bool IsOdd(SwitchRecord entry) =>
        GetState(entry) == SwitchState.Ineffective
        || (entry.Expected is { } expected && expected != (GetState(entry) == SwitchState.Enabled));

    private static bool IsUsual(SwitchRecord entry) => GetState(entry) == SwitchState.Enabled && !IsOdd(entry);

    private static ReportCell Value(SwitchRecord entry) =>
        entry.Reading switch
        {
            null => ReportCell.Unknown,
            { Raw: null } => Quiet("unset", "none"),
            { Raw: { } raw } => new ReportCell(Quoted.From(raw))
            {
                Html = Tag.Plain("code", Quoted.From(raw, int.MaxValue)),
            },
        };

    private static ReportCell Expected(SwitchRecord entry) =>
        entry.Expected is { } expected
            ? ReportCell.State(expected ? "enabled" : "disabled")
            : Quiet(ReportCell.Unknown, entry.Key == TaskSwitches.Misspelled ? "nothing reads it" : "any");

    private static ReportCell Online(IEnumerable<ServiceCount> idcs) =>
        CountByIdc(idcs, idc => idc.Online) ?? ReportCell.State("none", isOdd: true);

    private static ReportCell Offline(IEnumerable<ServiceCount> idcs) =>
        CountByIdc(idcs, idc => idc.Offline) is { } offline
            ? new(offline.Text) { Html = HtmlText.Highlight(true, offline.Html!) }
            : Quiet("none", "none");

    private static ReportCell OfflineHosts(ClusterSnapshot snapshot, IEnumerable<ServiceCount> idcs)
    {
        var hosts = idcs.SelectMany(snapshot.Services.GetOfflineHosts).ToList();
        return ReportCell.From(string.Join(", ", hosts)) with
        {
            Html = Markup.Join(hosts.Select(text => Tag.Plain("code", text)), ", "),
        };
    }

    private static ReportCell ProcessStates(HostAnalysis analysis, string service)
    {
        var states = analysis
            .Hosts.Get(service)
            .CountBy(host => host.Liveness)
            .OrderBy(state => state.Key)
            .Select(state => UiMessages.InState(state.Value, LivenessText.Describe(state.Key)))
            .ToList();
        return states.Count == 0 ? ReportCell.Unknown : ReportCell.From(states.Aggregate(Messages.List));
    }

    private static ReportCell Quiet(string text, string stateOnPage) =>
        new(text) { Html = HtmlText.Quiet(Message.ForState(stateOnPage)) };

    /// <returns>The counts per IDC; null if all are zero.</returns>
    private static ReportCell? CountByIdc(IEnumerable<ServiceCount> idcs, Func<ServiceCount, long> count)
    {
        var some = idcs.Where(idc => count(idc) > 0).ToList();
        return some.Count == 0
            ? null
            : new(string.Join(", ", some.Select(idc => $"{idc.Idc} {HtmlText.Count(count(idc))}")))
            {
                Html = Markup.Join(
                    some.Select(idc => Markup.Join([$"{idc.Idc} ", Tag.Plain("b", HtmlText.Count(count(idc)))])),
                    ", "
                ),
            };
    }
}
