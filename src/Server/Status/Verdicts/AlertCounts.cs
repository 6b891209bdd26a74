using Clustermgr.Analysis.Incidents;

namespace ClustermgrExporter.Status.Verdicts;

/// <summary>How much a cluster's alerts ask of people. Every view and exit code takes its answer from here.</summary>
internal readonly record struct AlertCounts(int FiringPages, int PendingPages, int FiringTickets, int PendingTickets)
{
    public int Pages => FiringPages + PendingPages;

    public int Tickets => FiringTickets + PendingTickets;

    public static AlertCounts Of(IEnumerable<(bool IsPage, bool IsFiring)> alerts)
    {
        var counts = default(AlertCounts);
        foreach (var alert in alerts)
        {
            counts = alert switch
            {
                (IsPage: true, IsFiring: true) => counts with { FiringPages = counts.FiringPages + 1 },
                (IsPage: true, IsFiring: false) => counts with { PendingPages = counts.PendingPages + 1 },
                (IsPage: false, IsFiring: true) => counts with { FiringTickets = counts.FiringTickets + 1 },
                (IsPage: false, IsFiring: false) => counts with { PendingTickets = counts.PendingTickets + 1 },
            };
        }
        return counts;
    }

    /// <summary>Combines two observations of one cluster, without counting an alert twice.</summary>
    public AlertCounts Max(AlertCounts other) =>
        new(
            Math.Max(FiringPages, other.FiringPages),
            Math.Max(PendingPages, other.PendingPages),
            Math.Max(FiringTickets, other.FiringTickets),
            Math.Max(PendingTickets, other.PendingTickets)
        );

    public Severity? GetWorst(bool onlyFiring) =>
        (onlyFiring ? FiringPages : Pages) > 0 ? Severity.Page
        : (onlyFiring ? FiringTickets : Tickets) > 0 ? Severity.Ticket
        : null;

    /// <summary>Returns a key that sorts clusters by impact, then by their alerts; 0 if healthy.</summary>
    /// <param name="worst">The impact of the worst incident; null without an incident.</param>
    public int GetUrgency(VerdictKind verdict, Impact? worst)
    {
        var impact = worst ?? (verdict == VerdictKind.Unknown ? Impact.ClientsSoon : Impact.None);
        if (impact == Impact.None && Pages > 0)
        {
            impact = Impact.LessRedundancy;
        }
        var rank = 1 + (int)Impact.None - (int)impact;
        return verdict == VerdictKind.Healthy
            ? 0
            : (1000 * rank) + (10 * FiringPages) + Pages + Tickets + (worst is null ? 0 : 1);
    }
}
