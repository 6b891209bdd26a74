using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>How the status page and the <c>status</c> command shorten a cluster's list of alerts.</summary>
internal static class AlertSummaries
{
    extension(ClusterStatus status)
    {
        /// <summary>Returns the tickets that are hours from firing and belong to no incident.</summary>
        public ImmutableArray<Alert> GetDistantTickets() =>
            status.Alerts.RemoveAll(alert =>
                alert.IsPage
                || !alert.IsLongPending(status.Snapshot.WallClockAt)
                || (alert.Incident is not null && alert.FiresAt - status.Snapshot.WallClockAt <= TimeSpan.FromDays(1))
            );

        /// <summary>Summarizes tickets, as in "3 tickets pending, due in 23 h or more: TaskSwitchOff (…)".</summary>
        public Message DescribeDistant(ImmutableArray<Alert> tickets)
        {
            var count = Message.ForCount(tickets.Length, "ticket", Pluralizer.Count(tickets.Length, "ticket"));
            var untilFirst = tickets.Min(ticket => ticket.FiresAt)!.Value - status.Snapshot.WallClockAt;
            var names =
                from ticket in tickets
                group ticket.Subject by ticket.Name into same
                let subjects = string.Join(", ", same)
                select subjects.Length == 0 ? same.Key : $"{same.Key} ({subjects})";
            return UiMessages.DistantTickets(count, Math.Round(untilFirst.TotalHours), string.Join(", ", names));
        }

        /// <summary>Returns an alert's text without the incident's title and remediation, which are shown
        /// separately.</summary>
        public string GetDetail(Alert alert)
        {
            if (
                alert.Condition is { } own
                && status.Analysis.FindOwnIncident(own) is { } incident
                && alert.IncidentTitle == incident.Title
            )
            {
                return status.Analysis.Diagnosis.Holding.FirstOrDefault(own.IsSameAs)?.Text ?? "";
            }
            return alert is { Page: { } page, Incident: not null }
                ? $"{PageText.Create(page, status.Snapshot).Title}."
                : alert.Sentence;
        }
    }
}
