using System.Text.Json.Serialization;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;
using ClustermgrExporter.Web.Api;

namespace ClustermgrExporter.Web.Reports;

/// <summary>What has happened to a cluster in a period, as far as the exporter has seen it and still holds
/// it.</summary>
internal sealed class PeriodReport
{
    /// <param name="incidents">The cluster's stored incidents.</param>
    /// <param name="mayLackIncidents">Whether the history has reached one of its limits.</param>
    public PeriodReport(
        string cluster,
        TimeRange period,
        IEnumerable<IncidentRecord> incidents,
        bool mayLackIncidents,
        EventLog log
    )
    {
        var (since, dropped, open) = log.GetCoverage(cluster);
        var held = period.To - IncidentArchive.MaxAge;
        Events = log.ListChanges(cluster, period);
        (GapKind Kind, TimeRange Range)[] gaps =
        [
            (GapKind.Exporter, new(period.From, since > held ? since : held)),
            .. from entry in Events
            where entry.Change.Type == EventType.Gap
            select (GapRules.FromSubject(entry.Change.Subject), new TimeRange(entry.Change.After!.Value, entry.At)),
            .. open.Select(gap => (gap.Key, new TimeRange(gap.Value, period.To))),
        ];
        Unseen = Merge(gaps.Select(gap => gap.Range), period);
        UnseenByKind = gaps.GroupBy(gap => gap.Kind, gap => gap.Range)
            .OrderBy(same => same.Key)
            .SelectMany(same => Merge(same, period), (same, range) => (same.Key, Range: range))
            .ToLookup(gap => gap.Key, gap => gap.Range);
        (MayLackIncidents, MayLackChanges) = (mayLackIncidents, dropped > period.From);
        Incidents =
        [
            .. from incident in incidents
            where incident.Overlaps(period)
            orderby incident.Impact, incident.GetWritesFailedFor() descending, incident.End - incident.Begin descending
            select incident,
        ];
        Causes =
        [
            .. from incident in Incidents
            group incident by incident.Cause.Name into same
            let failures = same.SelectMany(ListFailures).ToList()
            let measured = SumMinutes(failures.Where(range => !range.Estimated), period)
            orderby same.Min(incident => incident.Impact), same.Key
            select new CauseReport(
                same.Key,
                same.Count(),
                measured,
                Math.Round(SumMinutes(failures, period) - measured, 1),
                same.MinBy(incident => incident.Impact)!
            ),
        ];
    }

    /// <summary>The parts of the period that the exporter has not seen, or no longer holds.</summary>
    public IEnumerable<GapDocument> Unobserved =>
        Unseen.Select(gap => new GapDocument(JsonText.FormatTime(gap.From), JsonText.FormatTime(gap.To)));

    /// <summary>The same, by what was not seen. These can overlap.</summary>
    public IEnumerable<SourceGapDocument> Gaps =>
        from same in UnseenByKind
        from gap in same
        select new SourceGapDocument(
            LabelNames.ToLabel(same.Key),
            JsonText.FormatTime(gap.From),
            JsonText.FormatTime(gap.To)
        );

    public bool MayLackIncidents { get; }

    public bool MayLackChanges { get; }

    /// <summary>Whether the numbers of the period are only lower bounds.</summary>
    public bool Partial => Unseen.Count > 0 || MayLackIncidents || MayLackChanges;

    /// <summary>The worst first.</summary>
    public IReadOnlyList<CauseReport> Causes { get; }

    public IEnumerable<EventDocument> Changes => Events.Select(entry => new EventDocument(entry));

    /// <summary>The host with the most disks first.</summary>
    public IEnumerable<FailedDisks> FailedDisks =>
        from entry in Events
        where entry.Change.FailedOn is not null
        group entry.Change.Subject by entry.Change.FailedOn into host
        orderby host.Distinct().Count() descending, host.Key
        select new FailedDisks(host.Key, [.. host.Distinct().OrderBy(id => (id.Length, id))]);

    [JsonIgnore]
    internal List<TimeRange> Unseen { get; }

    [JsonIgnore]
    internal ILookup<GapKind, TimeRange> UnseenByKind { get; }

    /// <summary>The worst first.</summary>
    [JsonIgnore]
    internal List<IncidentRecord> Incidents { get; }

    [JsonIgnore]
    internal List<ClusterEvent> Events { get; }

    /// <summary>Without an access service, all times are estimates. Records of 2.0.0 do not mark them.</summary>
    private static IEnumerable<TimeRange> ListFailures(IncidentRecord incident) =>
        incident
            .WriteFailures.Concat(incident.ReadFailures)
            .Select(range => incident.FailedRequests is null ? range with { Estimated = true } : range);

    private static double SumMinutes(IEnumerable<TimeRange> ranges, TimeRange period) =>
        Math.Round(Merge(ranges, period).Sum(range => (range.To - range.From).TotalMinutes), 1);

    /// <summary>Cuts the ranges to the period, and joins those that overlap.</summary>
    private static List<TimeRange> Merge(IEnumerable<TimeRange> ranges, TimeRange period)
    {
        List<TimeRange> merged = [];
        foreach (var range in ranges.OrderBy(range => range.From))
        {
            var (from, to) = (
                range.From > period.From ? range.From : period.From,
                range.To < period.To ? range.To : period.To
            );
            if (merged is [.., var last] && last.To >= from)
            {
                merged[^1] = last with { To = to > last.To ? to : last.To };
            }
            else if (to > from)
            {
                merged.Add(new(from, to));
            }
        }
        return merged;
    }
}

internal sealed record GapDocument(string From, string To);

internal sealed record SourceGapDocument(string Source, string From, string To);

/// <param name="MeasuredMinutes">How long writes or reads failed, by the counters of the access services.</param>
/// <param name="EstimatedMinutes">How much longer they failed according to a canary, or to the cluster's state.</param>
internal sealed record CauseReport(
    string Cause,
    int Incidents,
    double MeasuredMinutes,
    double EstimatedMinutes,
    [property: JsonIgnore] IncidentRecord Worst
);

internal sealed record FailedDisks(string Host, IReadOnlyList<string> Disks);
