namespace ClustermgrExporter.Web.Reports;

internal static class TaskReports
{
    /// <summary>Builds the table of task switches. It shows raw values, because only the exact value "true" enables a
    /// task.</summary>
    public static ReportTable Switches(ClusterSnapshot snapshot, IEnumerable<SwitchRecord> switches) =>
        new(
            "switches",
            [
                ReportColumn.From(PageMessages.Switch),
                ReportColumn.From(PageMessages.State),
                ReportColumn.From(PageMessages.Value),
                ReportColumn.From(PageMessages.Expected),
                ReportColumn.From(PageMessages.Read, isNumeric: true, isForPageOnly: true),
            ],
            [.. switches.Select(entry => Switch(snapshot, entry))]
        );

    public static ReportTable Services(HostAnalysis analysis) =>
        new(
            "services",
            [
                ReportColumn.From(PageMessages.Service),
                ReportColumn.From(PageMessages.Online),
                ReportColumn.From(PageMessages.Offline),
                ReportColumn.From(PageMessages.HostsOffline),
                ReportColumn.From(PageMessages.ProcessStates),
            ],
            [
                .. analysis
                    .Snapshot.Services.Counts.GroupBy(count => count.Service)
                    .Select(service => Service(analysis, service.Key, [.. service])),
            ]
        );

    private static ReportRow Switch(ClusterSnapshot snapshot, SwitchRecord entry)
    {
        var state = TaskSwitches.GetState(entry.Key, entry.Reading);
        var odd =
            state == SwitchState.Ineffective
            || (entry.Expected is { } wanted && wanted != (state == SwitchState.Enabled));
        var word = LabelNames.ToLabel(state);
        return new(
            entry.Key,
            [
                new(entry.Key) { Html = Markup.From($"<code>{entry.Key}</code>") },
                ReportCell.State(word, odd),
                entry.Reading switch
                {
                    null => ReportCell.Unknown,
                    { Raw: null } => new ReportCell("unset") { Html = HtmlText.Quiet(Message.ForState("none")) },
                    { Raw: { } raw } => new ReportCell(Quoted.From(raw))
                    {
                        Html = Markup.From($"<code>{Quoted.From(raw, int.MaxValue)}</code>"),
                    },
                },
                entry.Expected is { } expected
                    ? ReportCell.State(expected ? "enabled" : "disabled")
                    : new ReportCell(ReportCell.Unknown)
                    {
                        Html = HtmlText.Quiet(
                            Message.ForState(entry.Key == TaskSwitches.Misspelled ? "nothing reads it" : "any")
                        ),
                    },
                ReportCell.Ago(snapshot.ToWallClock(entry.KnownAt)),
            ]
        )
        {
            // On narrow screens the CSS class "usual" hides the details of a switch that is enabled as expected.
            Class = !odd && state == SwitchState.Enabled ? "usual" : "",
        };
    }

    private static ReportRow Service(HostAnalysis analysis, string service, List<ServiceCount> idcs)
    {
        var hosts = idcs.SelectMany(analysis.Snapshot.Services.GetOfflineHosts).ToList();
        var states = analysis
            .Hosts.Get(service)
            .CountBy(host => host.Liveness)
            .OrderBy(state => state.Key)
            .Select(state => PageMessages.InState(state.Value, Message.ForState(LabelNames.ToLabel(state.Key))))
            .ToList();
        return new(
            service,
            [
                service,
                CountByIdc(idcs, idc => idc.Online) is { } online ? online : ReportCell.State("none", isOdd: true),
                CountByIdc(idcs, idc => idc.Offline) is { } offline
                    ? offline with
                    {
                        Html = HtmlText.Highlight(true, offline.Html!),
                    }
                    : new ReportCell("none") { Html = HtmlText.Quiet(Message.ForState("none")) },
                ReportCell.From(string.Join(", ", hosts)) with
                {
                    Html = Markup.Join(hosts.Select(host => Markup.From($"<code>{host}</code>")), ", "),
                },
                states.Count == 0 ? ReportCell.Unknown : ReportCell.From(states.Aggregate(Messages.List)),
            ]
        );
    }

    /// <returns>The counts per IDC; null if all are zero.</returns>
    private static ReportCell? CountByIdc(List<ServiceCount> idcs, Func<ServiceCount, long> count)
    {
        var some = idcs.Where(idc => count(idc) > 0).ToList();
        return some.Count == 0
            ? null
            : new(string.Join(", ", some.Select(idc => $"{idc.Idc} {HtmlText.Count(count(idc))}")))
            {
                Html = Markup.Join(
                    some.Select(idc => Markup.From($"{idc.Idc} <b>{HtmlText.Count(count(idc))}</b>")),
                    ", "
                ),
            };
    }
}
