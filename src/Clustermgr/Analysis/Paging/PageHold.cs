using System.Runtime.CompilerServices;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

public enum HoldEffect
{
    /// <summary>The fault opens no page while the hold lasts.</summary>
    OpensNoPage,

    /// <summary>The fault must last for the hold's time, if that is longer than the delay of its trigger.</summary>
    MinimumDelay,

    /// <summary>The hold's time is added to the delay of the trigger.</summary>
    LongerDelay,
}

/// <summary>The table of reasons why a fault that is seen has not paged, other than the delay of its
/// <see cref="PageTrigger"/>. The finders put holds on a <see cref="PageCandidate"/>, and <see cref="Pager"/> opens the
/// page when the fault has lasted for the longest of these delays. No hold ends a page that is open.</summary>
/// <remarks>Two things happen outside this table. A fault that <see cref="PageFinder.Find"/> leaves out, or gives to
/// another page, is no candidate. And a sidecar can keep an open page from Alertmanager: see SidecarGate in the
/// server.</remarks>
public sealed class PageHold
{
    /// <summary>The page of an outage's cause postpones the page about its impact by this time at most.</summary>
    internal static readonly TimeSpan Postponement = TimeSpan.FromMinutes(10);

    /// <summary>A diagnosis changes briefly while processes fail or return one by one.</summary>
    private static readonly TimeSpan SettleTime = TimeSpan.FromMinutes(1);

    private static readonly List<PageHold> Declared = [];

    // Holds of the pages about failing clients
    public static readonly PageHold CauseHasPaged = new(
        "the page of the outage's cause is open, and younger than this time",
        HoldEffect.LongerDelay,
        _ => Postponement
    );
    public static readonly PageHold CauseHasItsOwnDelay = new(
        "clients must be failing, for lack of a quorum, a proxy or an access service. That cause pages by itself",
        HoldEffect.MinimumDelay,
        _ => Postponement
    );
    public static readonly PageHold CauseHasJustEnded = new(
        "the newest reading still has the requests that an outage has failed, which has ended in this round"
    );
    public static readonly PageHold OnlyABurst = new(
        "the requests that have failed since the end of the last outage are no more than a burst"
    );
    public static readonly PageHold CanaryWorksAgain = new("the canary's last attempts have succeeded");
    public static readonly PageHold ImpactSettles = new(
        "another page about the outage is open, or a stalled disk may turn out to be the cause. "
            + "Requests that have failed steadily for two minutes do not wait",
        HoldEffect.MinimumDelay,
        _ => SettleTime
    );

    // Holds of the pages about one access service
    public static readonly PageHold ImpactHasPaged = new(
        "the page about all clients' requests is open, and stands for those through one access service"
    );
    public static readonly PageHold AccessHasACause = new(
        "a cause with a page of its own explains the failures of one access service. "
            + "The last minute lets the page about all requests come first",
        HoldEffect.MinimumDelay,
        _ => Postponement + SettleTime
    );
    public static readonly PageHold DnsMayLag = new(
        "the dead access service is listed by DNS, which goes on listing a pod that was replaced",
        HoldEffect.LongerDelay,
        _ => TimeSpan.FromMinutes(1)
    );

    // Holds of the pages about causes
    public static readonly PageHold SecondCauseSettles = new(
        "the page of an outage is open, and the failing clients now seem to have another cause",
        HoldEffect.MinimumDelay,
        _ => SettleTime
    );
    public static readonly PageHold CauseHasTakenOver = new(
        "the symptom now belongs to the page of its cause, and only keeps its earlier page open"
    );
    public static readonly PageHold HeartbeatsMayBeLost = new(
        "the hosts answer, and only lack heartbeats, which a member that was just unreachable may have lost"
    );
    public static readonly PageHold DiskIsNotListedYet = new(
        "clustermgr counts a failed disk, and the next disk list will name it. The time is 1.5 times `disk_interval`",
        HoldEffect.MinimumDelay,
        settings => settings.DiskInterval * 1.5
    );
    public static readonly PageHold PagedByEarlierProcess = new(
        "the disk had failed long before this process started, and is in repair"
    );

    // Holds of a sidecar that reaches no majority of the members. Their time is the delay of NoLeader.
    public static readonly PageHold SidecarMayBeCutOff = new(
        "a sidecar without a majority blames another member, but may have lost its own network",
        HoldEffect.MinimumDelay,
        settings => settings.Paging.GetDelay(PageTrigger.NoLeader)
    );
    public static readonly PageHold OthersMayElect = new(
        "a sidecar without a majority sees a lost quorum. The other sidecars can overrule it after their election",
        HoldEffect.MinimumDelay,
        settings => settings.Paging.GetDelay(PageTrigger.NoLeader)
    );

    private readonly Func<PollSettings, TimeSpan>? _getTime;

    private PageHold(
        string when,
        HoldEffect effect = HoldEffect.OpensNoPage,
        Func<PollSettings, TimeSpan>? getTime = null,
        [CallerMemberName] string name = ""
    )
    {
        (Name, When, Effect, _getTime) = (name, when, effect, getTime);
        Declared.Add(this);
    }

    public static IReadOnlyList<PageHold> All => Declared;

    public string Name { get; }

    /// <summary>When the hold applies, as docs/architecture.md says it.</summary>
    public string When { get; }

    public HoldEffect Effect { get; }

    /// <summary>Returns how long a fault with this hold must last.</summary>
    /// <param name="delay">The delay of the fault's trigger.</param>
    public TimeSpan GetDelay(TimeSpan delay, PollSettings settings) =>
        (Effect, _getTime?.Invoke(settings)) switch
        {
            (HoldEffect.LongerDelay, { } time) => delay + time,
            (HoldEffect.MinimumDelay, { } time) when time > delay => time,
            _ => delay,
        };

    public override string ToString() => Name;
}
