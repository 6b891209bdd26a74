using Clustermgr.Analysis.Clients;
using Clustermgr.Sources;
using Clustermgr.Sources.Access;

namespace ClustermgrExporter.History;

/// <summary>Gives each period of failing clients, and each failed request, to exactly one open incident.</summary>
internal sealed class FailureAttribution(List<OpenIncident> incidents, ClientHealth writes, ClientHealth reads)
{
    /// <summary>The requests that have been added to an incident, or belong to none.</summary>
    private Traffic _counted;

    /// <summary>The failures up to this time are in incidents that have been closed.</summary>
    private DateTimeOffset _closedUntil;

    /// <summary>Finds the one incident that failing requests belong to: that of their cause, or else the latest one
    /// whose cause can fail clients.</summary>
    public OpenIncident? FindOwner(DateTimeOffset now) =>
        incidents
            .Where(open => now - open.CouldFailClientsAt < IncidentRecorder.SettleTime)
            .MaxBy(open => (now - open.BlamedAt < IncidentRecorder.SettleTime ? open.BlamedAt : null, open.ChangedAt));

    public void AddFailures(ClientRequests requests, DateTimeOffset now)
    {
        if (!requests.Measured.IsEmpty)
        {
            incidents.ForEach(open => open.AddFailedRequests(0, 0));
        }
        if (FindOwner(now) is not { } owner)
        {
            // Failures that are still in the window may be the beginning of an incident.
            _counted = requests.Get(AccessState.Failing).Any()
                ? _counted
                : new(
                    Settle(_counted.Writes, requests.Total.Writes.Since(requests.Writes.Recent)),
                    Settle(_counted.Reads, requests.Total.Reads.Since(requests.Reads.Recent)),
                    0
                );
            return;
        }
        foreach (var open in incidents)
        {
            open.AddFailures(
                MoveStart(open, writes.Failure, record => record.WriteFailures),
                MoveStart(open, reads.Failure, record => record.ReadFailures)
            );
        }
        owner.AddFailures(GetRest(writes, other => other.WriteFailures), GetRest(reads, other => other.ReadFailures));
        if (!requests.Measured.IsEmpty)
        {
            var (before, total) = (_counted, _counted = requests.Total);
            owner.AddFailedRequests(
                Math.Max(0, total.Writes.Since(before.Writes).Failed),
                Math.Max(0, total.Reads.Since(before.Reads).Failed)
            );
        }

        // Returns the part of the last failure that no other incident has.
        TimeRange? GetRest(ClientHealth clients, Func<IncidentRecord, ImmutableArray<TimeRange>> getFailures)
        {
            var others = incidents.Where(open => open != owner).SelectMany(open => getFailures(open.Record));
            var taken = others.Select(range => range.To).Append(_closedUntil).Max();
            return clients.Failure is { } last && now - last.To < IncidentRecorder.SettleTime && last.To > taken
                ? last with
                {
                    From = last.From > taken ? last.From : taken,
                }
                : null;
        }
    }

    /// <summary>The second reading of a failure can show that it began earlier. That corrects the incident which has
    /// the first reading, even if the rest belongs to another one.</summary>
    private TimeRange? MoveStart(
        OpenIncident open,
        TimeRange? failure,
        Func<IncidentRecord, ImmutableArray<TimeRange>> getFailures
    )
    {
        var parts = incidents
            .SelectMany(one => getFailures(one.Record))
            .Where(part => part.To > failure?.From)
            .ToList();
        return
            parts is [var first]
            && getFailures(open.Record).Contains(first)
            && failure!.From >= _closedUntil
            && failure.From < first.From
            ? new(failure.From, first.To)
            : null;
    }

    /// <summary>Keeps the failures of a closed incident from being given to another.</summary>
    public void NoteClosed(IncidentRecord closed) =>
        _closedUntil = closed
            .WriteFailures.Concat(closed.ReadFailures)
            .Select(range => range.To)
            .Append(_closedUntil)
            .Max();

    private static RequestCount Settle(RequestCount counted, RequestCount old) =>
        old.Failed > counted.Failed ? old : counted;
}
