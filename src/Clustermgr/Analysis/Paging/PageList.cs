namespace Clustermgr.Analysis.Paging;

/// <summary>The last stage of the analysis: who is woken. Each list is computed from the previous list.</summary>
public sealed record PageList(ImmutableArray<Page> Open, ImmutableArray<PageTimer> Timers)
{
    public static readonly PageList None = new([], []);

    /// <summary>The subjects that are seen to be healthy, which overrules other exporters. An empty subject says
    /// that only the open pages of this kind are needed.</summary>
    public ImmutableArray<PageKey> Clear { get; init; } = [];

    /// <summary>The pages that have resolved recently, kept to recognize a fault that comes and goes.</summary>
    internal ImmutableArray<Page> Resolved { get; init; } = [];

    internal DateTimeOffset? At { get; init; }

    /// <summary>From when this process may vote that there is a quorum; null until it has seen a leader.</summary>
    internal DateTimeOffset? QuorumVoteFrom { get; init; }

    /// <summary>When the fault of the last resolved outage ended. Clients may stay idle for long afterwards.</summary>
    internal DateTimeOffset? LastOutageEnd { get; init; }

    /// <summary>Requests that failed before this time belong to a cause that is gone, and open no page.</summary>
    public DateTimeOffset ExplainedUntil => FindOutageEnd(Open)?.AddSeconds(30) ?? default;

    internal DateTimeOffset? FindOutageEnd(IEnumerable<Page> pages) =>
        pages.Where(page => page.Scope is not null).Select(page => page.GoneSince).Append(LastOutageEnd).Max();

    internal bool IsOutageOpen => Open.Any(page => page.Scope is not null);

    internal bool IsImpactOpen => Open.Any(page => page.Key.IsAboutImpact);

    internal bool IsOpen(PageKey key) => Open.Any(page => page.Key == key);

    /// <summary>The pages that will open if their fault lasts, unless their cause has paged.</summary>
    public ImmutableArray<PendingPage> Pending { get; internal init; } = [];
}

public sealed record PendingPage(Page Page, TimeSpan Left);
