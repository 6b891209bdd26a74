using Clustermgr.Analysis.Incidents;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.History;

/// <summary>An incident that is still being recorded. Its lists are bounded, however long the fault flaps.</summary>
internal sealed class OpenIncident(IncidentRecord record)
{
    private const int MaxEvents = 60,
        MaxItems = 20,
        MaxText = 200;

    /// <summary>Events this long before an incident belong to it, because symptoms precede the diagnosis.</summary>
    private static readonly TimeSpan LeadTime = TimeSpan.FromSeconds(15);

    private ImmutableArray<Incident> _present = [];
    private ulong _lastEvent;

    /// <summary>The milder fault that was left when the outage ended; null if none was.</summary>
    private Message? _continuesAs;

    /// <summary>The share and the extent that the title states; null for a title from before a restart.</summary>
    private (int Percent, int Extent)? _titled;

    public IncidentRecord Record { get; private set; } = record;

    /// <summary>When one of the incident's causes last began, ended or changed its impact.</summary>
    public DateTimeOffset ChangedAt { get; set; } = record.End;

    /// <summary>The last time at which a cause or a client failure of this incident was observed.</summary>
    public DateTimeOffset QuietSince { get; set; } = record.End;

    /// <summary>Whether none of the incident's causes has been detected since the exporter last started or
    /// paused.</summary>
    public bool IsUnconfirmed { get; private set; } = true;

    /// <summary>When the outage ended; null while it lasts, or if the incident is not an outage.</summary>
    public DateTimeOffset? OutageEndedAt { get; private set; }

    /// <summary>When a cause that can fail clients was last present; null if none was.</summary>
    public DateTimeOffset? CouldFailClientsAt { get; set; }

    /// <summary>When failing clients were last attributed to a cause of this incident.</summary>
    public DateTimeOffset? BlamedAt { get; private set; }

    /// <summary>A fault of another subject that began after this one had ended. If it lasts, it is recorded
    /// separately.</summary>
    public Successor? Next { get; set; }

    /// <summary>How many incidents have been split off before this one, without a quiet minute between them.</summary>
    public int Splits { get; set; }

    /// <summary>The subjects of the current fault, or of the last one.</summary>
    public HashSet<string> Culprits { get; } = [];

    /// <summary>Whether a fault is present, and not only a symptom or a recovery.</summary>
    public bool HasFault => _present.Any(IsFault);

    public bool IsUrgent => _present.Any(incident => incident.IsUrgent);

    public static OpenIncident Create(string id, string cluster, Incident first, DateTimeOffset begin)
    {
        return new(
            new(
                id,
                cluster,
                first.Cause,
                first.Title,
                first.Impact,
                begin,
                begin,
                Ongoing: true,
                [first.Cause],
                [],
                [],
                [],
                [],
                [],
                [],
                0
            )
            {
                TitleWords = first.Headline,
                FaultWords = first.Fault ?? first.Headline,
                Fault = $"{first.Fault ?? first.Headline}",
            }
        );
    }

    public static bool IsFault(Incident incident) => !incident.IsRecovery && !incident.Cause.IsSymptom;

    /// <summary>Takes over what was added to an incident since its earlier state.</summary>
    public void TakeOver(OpenIncident whole, IncidentRecord earlier)
    {
        var all = whole.Record;
        (_lastEvent, ChangedAt) = (whole._lastEvent, whole.ChangedAt);
        Record = Record with
        {
            WriteFailures = Cut(all.WriteFailures, earlier.WriteFailures),
            ReadFailures = Cut(all.ReadFailures, earlier.ReadFailures),
            Unobserved = all.Unobserved.RemoveRange(earlier.Unobserved),
            Events = all.Events.RemoveRange(earlier.Events),
            FailedRequests = all.FailedRequests is var (writes, reads)
                ? new(writes - (earlier.FailedRequests?.Writes ?? 0), reads - (earlier.FailedRequests?.Reads ?? 0))
                : null,
        };

        static ImmutableArray<TimeRange> Cut(ImmutableArray<TimeRange> ranges, ImmutableArray<TimeRange> taken)
        {
            var end = taken.IsEmpty ? default : taken[^1].To;
            return
            [
                .. ranges
                    .Where(range => range.To > end)
                    .Select(range => range.From < end ? range with { From = end } : range),
            ];
        }
    }

    /// <param name="present">The incident's currently detected causes, worst first.</param>
    public void Update(ImmutableArray<Incident> present, DateTimeOffset now)
    {
        if (present.Any(IsFault))
        {
            Culprits.RemoveWhere(_ => !HasFault);
            Culprits.UnionWith(present.Where(IsFault).SelectMany(incident => incident.Culprits));
        }
        var changed = present.RemoveAll(incident => _present.Any(known => IsSameExceptForTheShare(known, incident)));
        if (!changed.IsEmpty || present.Length != _present.Length)
        {
            ChangedAt = now;
        }
        CouldFailClientsAt = present.Any(one => one.Cause.CanFailClients) ? now : CouldFailClientsAt;
        BlamedAt = present.Any(incident => incident.FailsClients) ? now : BlamedAt;
        foreach (var incident in present.Where(incident => !incident.IsRecovery))
        {
            UseTitleIfWorse(incident);
        }
        foreach (var incident in changed)
        {
            Record = Record with
            {
                Impact = incident.Impact < Record.Impact ? incident.Impact : Record.Impact,
                Causes = [.. Record.Causes.Union([incident.Cause])],
                Subjects = [.. Record.Subjects.Union(incident.Subjects).Take(MaxItems)],
            };
            Add(now, incident.Headline);
        }
        if (!present.IsEmpty || !_present.IsEmpty)
        {
            ExtendTo(new(now, now));
        }
        IsUnconfirmed &= present.IsEmpty;
        var isOutageOver =
            Record.Impact <= Impact.ClientsSoon
            && !present.Any(incident => incident.IsUrgent || incident.Cause == Record.Cause);
        _continuesAs = OutageEndedAt is null ? present.FirstOrDefault()?.Headline : _continuesAs;
        OutageEndedAt = isOutageOver ? OutageEndedAt ?? Record.End : null;
        _present = present;
    }

    public void AddEvents(ClusterHistory history)
    {
        foreach (var (id, at, _, change) in history.Events(_lastEvent))
        {
            _lastEvent = id;
            // The record has separate lists for alerts and clients, and an old repair is no part of it.
            var isListed = change.Type == EventType.Alert || change.Type == EventType.Clients;
            if (at >= Record.Begin - LeadTime && !isListed && (change.Type != EventType.DiskSeen || change.Bad))
            {
                Add(
                    at,
                    change.IsAboutDisk
                        ? UiMessages.Followed(UiMessages.DiskId(change.Subject), change.Text)
                        : change.Words
                );
                // A disk that fails after the outage belongs to the incident that follows it.
                if (
                    change is { IsAboutDisk: true, Bad: true }
                    && !(at > OutageEndedAt)
                    && Record.Cause.IsAboutDisks
                    && (change.Part.Length == 0 || Culprits.Contains(change.Subject))
                )
                {
                    Record = Record with
                    {
                        Subjects = [.. Record.Subjects.Union([$"disk {change.Subject}"]).Take(MaxItems)],
                    };
                }
            }
        }
    }

    public IncidentRecord Finish()
    {
        var end = Record
            .WriteFailures.Concat(Record.ReadFailures)
            .Select(range => range.To)
            .Append((_present.IsEmpty ? null : OutageEndedAt) ?? Record.End)
            .Max();
        if (!_present.IsEmpty && _continuesAs is { } milder)
        {
            Add(end, UiMessages.ContinuesAs(milder));
        }
        return Record with { Ongoing = false, End = end };
    }

    public void AddAlert(string name, DateTimeOffset at)
    {
        if (at >= Record.Begin && !Record.Alerts.Any(alert => alert.Name == name))
        {
            Record = Record with { Alerts = Record.Alerts.Add(new(name, at)) };
        }
    }

    public void AddFailures(TimeRange? writes, TimeRange? reads)
    {
        var (ofWrites, ofReads) = (Merge(Record.WriteFailures, writes), Merge(Record.ReadFailures, reads));
        Record = Record with { WriteFailures = ofWrites, ReadFailures = ofReads };
    }

    public void AddFailedRequests(long writes, long reads) =>
        Record = Record with
        {
            FailedRequests = new(
                writes + (Record.FailedRequests?.Writes ?? 0),
                reads + (Record.FailedRequests?.Reads ?? 0)
            ),
        };

    public void AddUnobserved(TimeRange range)
    {
        var ranges = Append(Record.Unobserved, range, MaxItems);
        Record = Record with { Unobserved = ranges };
        (_present, IsUnconfirmed) = ([], true);
    }

    private static bool IsSameExceptForTheShare(Incident first, Incident second) =>
        (first.Impact, $"{first.Fault ?? first.Headline}") == (second.Impact, $"{second.Fault ?? second.Headline}")
        && first.Subjects.SequenceEqual(second.Subjects);

    /// <summary>The first reading of an outage is partly from before it, and a fault can spread.</summary>
    private void UseTitleIfWorse(Incident incident)
    {
        var size = (Percent: incident.FailedPercent ?? 0, incident.Extent);
        var isExplained =
            (Record.Cause == Cause.Unknown || Record.Cause == Cause.ClientsHurt) && incident.Cause != Record.Cause;
        var isLarger =
            (incident.Cause, incident.Impact) == (Record.Cause, Record.Impact) && size.CompareTo(_titled ??= size) > 0;
        if (incident.Impact < Record.Impact || (isExplained && incident.Fault is not null) || isLarger)
        {
            _titled = size;
            Record = Record with
            {
                Cause = incident.Cause,
                Title = incident.Title,
                TitleWords = incident.Headline,
                FaultWords = incident.Fault ?? incident.Headline,
                Fault = $"{incident.Fault ?? incident.Headline}",
                Impact = incident.Impact < Record.Impact ? incident.Impact : Record.Impact,
            };
        }
    }

    private ImmutableArray<TimeRange> Merge(ImmutableArray<TimeRange> ranges, TimeRange? range)
    {
        if (range is null)
        {
            return ranges;
        }
        ExtendTo(range);
        var earlier = ranges.RemoveAll(known => known.From > range.From - TimeSpan.FromSeconds(1));
        return earlier is [.., var last] && last.To > range.From
            ? earlier.SetItem(earlier.Length - 1, last with { To = range.To })
            : Append(earlier, range, MaxItems);
    }

    private void ExtendTo(TimeRange range)
    {
        QuietSince = range.To > QuietSince ? range.To : QuietSince;
        Record = Record with
        {
            Begin = range.From < Record.Begin ? range.From : Record.Begin,
            End = range.To > Record.End ? range.To : Record.End,
        };
    }

    private void Add(DateTimeOffset at, Message words)
    {
        var entry = TimelineEntry.From(at, words);
        var text = Incident.Shorten(entry.Text, MaxText);
        var events = Append(Record.Events, text == entry.Text ? entry : new(at, text), MaxEvents);
        Record = Record with { Events = events };
    }

    /// <summary>Appends an item. A full list drops its middle item, so that the oldest and newest items stay.</summary>
    private ImmutableArray<T> Append<T>(ImmutableArray<T> items, T item, int maxItems)
    {
        if (items.Length < maxItems)
        {
            return items.Add(item);
        }
        Record = Record with { Omitted = Record.Omitted + 1 };
        return items.RemoveAt(maxItems / 2).Add(item);
    }
}

/// <param name="Earlier">The record of the first incident, as it was when the second began.</param>
internal sealed record Successor(OpenIncident Incident, IncidentRecord Earlier);
