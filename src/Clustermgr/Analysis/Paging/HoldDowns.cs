using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>A flapping fault keeps its page open longer. If the fault was gone for four minutes and came back, it must
/// now stay away for five.</summary>
internal static class HoldDowns
{
    private const double Factor = 1.25;

    /// <param name="pause">How long the fault was gone; null for a new fault.</param>
    public static Page Extend(Page page, TimeSpan? pause) =>
        pause <= GetMaxPause(page) && pause * Factor > page.HoldDown
            ? page with
            {
                HoldDown = pause.Value * Factor,
            }
            : page;

    /// <summary>A resolved page votes 0 until the longest hold-down of another exporter is over. Otherwise that
    /// exporter's vote would fire the alert again.</summary>
    public static bool IsRemembered(Page resolved, DateTimeOffset now) =>
        now - resolved.GoneSince <= resolved.HoldDown + (GetMaxPause(resolved) * Factor);

    /// <summary>A pause includes the delay of the next page. A new loss of the quorum is news sooner than other
    /// faults.</summary>
    private static TimeSpan GetMaxPause(Page page) =>
        TimeSpan.FromMinutes(page.Key.Kind == PageKind.QuorumDown ? 5 : 8);
}
