using Clustermgr.Analysis.Conditions;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Adjusts the incidents to the newest reading of requests. Pages need an incident for as long as the window
/// of requests has failures, but people need what is the case now.</summary>
internal static class RequestIncidents
{
    public static ImmutableArray<Incident> Adjust(ConditionAnalysis analysis, ImmutableArray<Incident> found)
    {
        if (analysis.Clients.HaveRecovered)
        {
            return found.RemoveAll(RestsOnRequests);
        }
        // A cause that has just ended still explains the reading in which it did.
        if (
            found.FirstOrDefault(incident => incident.FailsClients) is not { FailedPercent: not null } successor
            || analysis.Memory.Leading is not ({ FailedPercent: not null, Fault: { } fault } past, var confirmedAt)
            || analysis.Clients.Requests.Window.Samples is not [.., var newest]
            || newest.At - newest.Length > confirmedAt
            || RestsOnRequests(past)
            || !(RestsOnRequests(successor) || past.Cause.Rank < successor.Cause.Rank)
            || found.Any(incident => incident.Cause == past.Cause)
        )
        {
            return found;
        }
        var (_, impact) = IncidentFinder.DescribeImpact(
            analysis.Clients.ForIncidents.Writes,
            analysis.Clients.ForIncidents.Reads
        );
        var ended = new Incident(
            past.Cause,
            past.Subjects,
            successor.Impact,
            Titles.Create(impact, fault),
            [RemediationStep.Wait(Messages.WaitForClients)],
            Never: null,
            past.FixedWhen,
            past.Since
        )
        {
            Fault = fault,
            FailsClients = true,
            FailedPercent = successor.FailedPercent,
            Explains = past.Explains,
            IsCarriedOver = true,
        };
        return [ended, .. IncidentFinder.Find(analysis, blames: false).RemoveAll(RestsOnRequests)];

        bool RestsOnRequests(Incident incident) =>
            incident.Cause == Cause.AccessFails
                ? !analysis.Clients.Requests.IsAnyDead
                : incident.Cause.IsSymptom && !incident.IsRecovery;
    }

    /// <summary>Keeps an incident on display between two waves of failures. The history does not record it.</summary>
    public static ImmutableArray<Incident> KeepBetweenWaves(ConditionAnalysis analysis, ImmutableArray<Incident> found)
    {
        var (writes, reads) = analysis.Clients.ForViews;
        if (found.Any(incident => incident.FailsClients) || (writes, reads) == analysis.Clients.ForIncidents)
        {
            return found;
        }

        var services = (writes?.Failing ?? []).Concat(reads?.Failing ?? []).Select(access => access.Name).Distinct();
        var (impact, text) = IncidentFinder.DescribeImpact(writes, reads);
        var last = analysis.Memory.Leading is ({ FailsClients: true } past, _)
            ? past
            : IncidentFinder.CreateUnexplained(analysis);
        var fault =
            last.Cause == Cause.Unknown && (writes?.FailedPercent ?? reads?.FailedPercent) is not null
                ? Messages.NoCauseFound
                : Messages.FailuresReturn;
        var haveRecovered = new[] { writes, reads }.All(answer =>
            answer is null or { Obstacle: null } or { HasRecovered: true }
        );
        var pause = new Incident(
            last.Cause,
            last.Subjects,
            impact,
            haveRecovered
                ? Titles.Create(Messages.RequestsHaveRecovered, Messages.HaveFailedOnAndOff)
                : Titles.Create(text, fault),
            [
                last.IsRecovery
                    ? RemediationStep.Wait(Messages.WaitForClients)
                    : CauseSearch.CreateStep(analysis, [.. services]),
            ],
            Never: null,
            Messages.FixedWritesAndReads,
            last.Since
        )
        {
            Fault = fault,
            IsCarriedOver = true,
        };
        return [.. found.Add(pause).OrderBy(incident => incident.Impact)];
    }
}
