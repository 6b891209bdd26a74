using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Volumes;
using Clustermgr.Formatting;
using ClustermgrExporter.Status.Documents;
using ClustermgrExporter.Status.Reports;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Commands.Status;

/// <summary>The result of a one-off check of a cluster's members.</summary>
[JsonConverter(typeof(NeverSerialized))]
internal sealed record StatusReport(ClusterStatus Status, ImmutableArray<string> Notes) : IClusterReport
{
    public ClusterAnalysis Analysis => Status.Analysis;

    public string Cluster => Analysis.Snapshot.Cluster;

    public DateTimeOffset At => Analysis.Snapshot.WallClockAt;

    public RemovalImpact? Impact { get; init; }

    /// <summary>True if the impact of --without-* could not be determined.</summary>
    public bool IsImpactUnknown { get; init; }

    /// <summary>Why any removal is unsafe now, whatever its impact on the volumes; null if nothing is known.</summary>
    public string? Hazard { get; private init; }

    /// <summary>The rule of --fail-on, on which the answer of --without-* depends.</summary>
    public ExitRule Rule { get; init; } = new(Severity.Ticket);

    /// <summary>Null unless a removal is simulated.</summary>
    public MaintenanceAnswer? Answer => Rule.Answer(this);

    /// <summary>Why the check gives no all-clear, such as reads that missed their deadline; null if it may.</summary>
    public string? Doubt { get; private init; }

    public ExporterAlerts? Alerts { get; init; }

    public VerdictKind Kind => Verdict.Kind;

    /// <summary>A suspect disk counts as a ticket, although it has no alert.</summary>
    public AlertCounts Counts =>
        Status
            .Counts.Max(Alerts?.Count(Cluster) ?? default)
            .Max(new() { FiringTickets = Analysis.Diagnosis.Holds(ConditionKind.DiskSuspect) ? 1 : 0 });

    public bool? IsPageFiring => Alerts?.IsPageFiring(Cluster);

    public bool HasHistory => Alerts?.List.At is not null;

    public string? Gap => Alerts?.Gap;

    public int Urgency => Counts.GetUrgency(Kind, Status.Incidents.FirstOrDefault()?.Impact);

    /// <summary>The overall verdict from this check and the exporter's alerts.</summary>
    public ClusterVerdict Verdict
    {
        get
        {
            var polled = Status.Verdict;
            if (
                Doubt is not null
                && polled.Kind != VerdictKind.Unknown
                && Status.Incidents.IsEmpty
                && Counts == default
            )
            {
                return new(VerdictKind.Unknown, $"cannot tell, {Doubt}");
            }
            return polled.Kind != VerdictKind.Healthy ? polled
                : IsPageFiring is true ? new(VerdictKind.Findings, "not healthy, the exporter has a page")
                : Counts != default ? new(VerdictKind.Findings, "nothing wrong now, but the exporter has alerts")
                : Alerts is { IsRefused: true } ? new(VerdictKind.Unknown, $"cannot tell, {Gap}")
                : Gap is { } gap ? polled with { Words = Message.Verbatim($"nothing wrong in a one-off check; {gap}") }
                : polled;
        }
    }

    public StatusReport WithUnread(List<string> reads) =>
        WithDoubt(
            $"{string.Join(", ", reads)} could not be read in time",
            "ask a running exporter with --exporter=URL, or raise the timeout"
        );

    /// <summary>Withdraws the all-clear if a request has failed, unless the report says so already.</summary>
    public StatusReport CheckSources() =>
        Doubt is null && Analysis.Raft.Leader is not null && Analysis.Snapshot.Reads.Unread is [var first, ..]
            ? WithDoubt(first.Text, "see the runbook StaleData")
            : this;

    /// <summary>Withdraws the all-clear if writes of the sample have failed that are too few to prove a fault, and too
    /// many for background errors.</summary>
    public StatusReport CheckSample() =>
        Analysis.Clients
            is { ForViews.Writes: { Answer: ClientCan.Yes, Obstacle: null }, Requests.Writes.Recent: var writes }
        && writes is { Failed: > 0, Succeeded: 0 } or { Failed: >= 3, FailedShare: >= 0.2 }
            ? WithDoubt(
                writes.Succeeded == 0
                    ? $"no write succeeded in the sample, and {writes.Failed} failed"
                    : $"{writes.Failed} of {writes.All} writes failed in the sample",
                "run status again, or ask a running exporter with --exporter=URL"
            )
            : this;

    /// <summary>Calls no removal safe while writes lack a unit, unless it is that of the host which they
    /// miss.</summary>
    public StatusReport CheckIncompleteWrites()
    {
        List<string> hosts =
        [
            .. Analysis.Diagnosis.FindHolding(ConditionKind.WritesIncomplete).Select(found => found.Subject.Host),
            .. from alert in Alerts?.List.Of(Cluster) ?? []
            where alert.Labels.Contains(new("ticket", nameof(ConditionKind.WritesIncomplete)))
            select alert.Labels.FirstOrDefault(label => label.Name == "host")?.Value ?? "",
        ];
        var named = hosts.FindAll(host => host.Length > 0);
        return Impact is null || hosts.Count == 0 || (named.Count > 0 && named.TrueForAll(Impact.Removes))
            ? this
            : this with
            {
                Hazard =
                    "writes already miss a unit, and would fail without a second one: see the runbook WritesIncomplete",
            };
    }

    /// <summary>Withdraws the all-clear for writes, unless real ones were seen to succeed.</summary>
    private StatusReport WithDoubt(string doubt, string advice)
    {
        var clients = Analysis.Clients;
        var isAssumed =
            clients is { ForAlerts.Writes: { Answer: ClientCan.Yes, Obstacle: null }, Requests.Writes.IsFresh: false };
        return this with
        {
            Status = isAssumed
                ? new(
                    new ClusterAnalysis(
                        clients with
                        {
                            ForAlerts = (null, clients.ForAlerts.Reads),
                            ForIncidents = (null, clients.ForIncidents.Reads),
                        }
                    )
                )
                : Status,
            Doubt = doubt,
            Notes = Notes.Add($"{doubt}; {advice}"),
        };
    }

    public ReportDocument CreateDocument(bool watched) =>
        StatusDocument.Create(
            Status,
            Answer is { } answer
                ? new(
                    $"{answer}{(Impact?.Machines.DescribeScope() is { } scope ? $" ({scope})" : "")}",
                    answer.Safety == Safety.Safe ? TextStyle.Healthy : TextStyle.Page
                )
                : new(
                    Verdict.Text + DescribeUnreached(),
                    Kind == VerdictKind.Healthy && Gap is not null
                        ? TextStyle.Ticket
                        : StatusDocument.GetStyle(Kind, Counts.Pages > 0)
                ),
            Alerts?.List,
            Notes,
            Impact,
            watched && !HasHistory // otherwise the exporter's alerts carry the start times
        );

    private string DescribeUnreached() =>
        Analysis.Services.CountUnreachedBlobnodes() is > 0 and var count
            ? $" ({Pluralizer.Count(count, "blobnode")} known only by "
                + (count == 1 ? "its heartbeat)" : "their heartbeats)")
            : "";

    /// <summary>Leaves out the firing times of pending alerts, which a single poll cannot predict.</summary>
    public JsonObject CreateDetail()
    {
        var alerts = Status.Evaluated is { } all
            ? all with
            {
                Alerts = [.. all.Alerts.Select(alert => alert with { FiresAt = null })],
            }
            : null;
        var detail = new ClusterDetail(Status with { Evaluated = alerts }, "#");
        return JsonSerializer.SerializeToNode(detail, CommandJsonContext.Default.ClusterDetail)!.AsObject();
    }
}
