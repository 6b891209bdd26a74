using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Incidents;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>Opens a page when its fault has lasted, and resolves it when the fault has stayed away.</summary>
internal sealed class Pager(ConditionAnalysis analysis, PageList before)
{
    /// <summary>The page of an outage's cause postpones the page about its impact by this time at most.</summary>
    public static readonly TimeSpan Postponement = TimeSpan.FromMinutes(10);

    /// <summary>Further subjects of a kind share one page, which bounds the number of series.</summary>
    private const int MaxSubjects = 20;

    private const string MayReturn =
        "Follow the runbook until the page resolves. The fault is not seen right now, but requests can fail in waves.";

    /// <summary>A fault that returns within this time is flapping.</summary>
    private static readonly TimeSpan FlapWindow = TimeSpan.FromMinutes(5);

    private static readonly PageKey[] Kinds = [.. Enum.GetValues<PageKind>().Select(kind => new PageKey(kind))];

    private readonly DateTimeOffset _now = analysis.Snapshot.At;
    private readonly PagingSettings _settings = analysis.Snapshot.Settings.Paging;
    private readonly PageEvidence _evidence = new(analysis);

    public PageList Decide(ImmutableArray<Incident> incidents)
    {
        var candidates = analysis.Holding.IsEmpty ? [] : Limit(new PageFinder(analysis, incidents, before).Find());
        var timers = Advance(candidates);
        var present = candidates.ToLookup(candidate => candidate.Key);

        // While clients fail, the last page of an outage stays open until another one has opened.
        var standsIn =
            candidates.Exists(candidate => candidate.Key.IsAboutImpact)
            && !before.Open.Any(page => page.Scope is not null && present.Contains(page.Key));
        List<Page> pages =
        [
            .. before.Open.Select(page =>
                present.Contains(page.Key) ? Update(page, present[page.Key]) : Release(page, standsIn, incidents)
            ),
        ];
        foreach (var same in present.Where(same => !before.IsOpen(same.Key)).OrderBy(same => same.Key.IsAboutImpact))
        {
            // The causes are added first, so that they can still postpone the page about the impact.
            if (same.Any(IsDue))
            {
                pages.Add(Update(Open(same.Key), [.. same.OrderByDescending(IsDue)]));
            }
        }

        // Pages of one kind resolve together. Otherwise the first to go would notify about the others again.
        var over = pages
            .Where(page => page.ClearSince is not null)
            .GroupBy(page => page.Key.Kind)
            .Where(same => same.All(page => _now - page.ClearSince >= page.HoldDown))
            .SelectMany(same => same)
            .ToList();
        pages.RemoveAll(over.Contains);
        var resolved = before
            .Resolved.RemoveAll(page => _now - page.ClearSince > page.HoldDown + FlapWindow)
            .AddRange(over);
        var pending = present.Select(same => same.Key).Except(pages.Select(page => page.Key)).ToList();

        // An all-clear for a kind would also resolve its open pages that have no vote.
        var undecided = pending.Concat(pages.Where(page => !page.HasVote).Select(page => page.Key)).ToList();
        return new([.. pages.OrderBy(page => page.Key.Kind)], timers)
        {
            At = _now,
            Resolved = resolved,
            Clear =
            [
                .. Kinds
                    .Where(all => _evidence.CanRuleOut(all.Kind) && !undecided.Exists(key => key.Kind == all.Kind))
                    .Concat(resolved.Where(_evidence.CanSee).Select(page => page.Key))
                    .Concat(_evidence.Working)
                    .Except(pending.Concat(pages.Select(page => page.Key))),
            ],
        };

        bool IsDue(PageCandidate candidate) =>
            timers.Any(timer =>
                (timer.Key, timer.Trigger) == (candidate.Key, candidate.Trigger)
                && Max(timer.Held, candidate.MinHeld) >= GetDelay(candidate, pages.Exists(Postpones))
            );
    }

    private bool Postpones(Page page) =>
        page.Scope is not null && !page.Key.IsAboutImpact && _now - page.Since < Postponement;

    private TimeSpan GetDelay(PageCandidate candidate, bool isPostponed) =>
        Max(
            candidate.MinDelay,
            _settings.GetDelay(candidate.Trigger)
                + (isPostponed && candidate.Key.IsAboutImpact ? Postponement : default)
        );

    private static TimeSpan Max(TimeSpan first, TimeSpan second) => first > second ? first : second;

    private List<PageCandidate> Limit(IEnumerable<PageCandidate> candidates) =>
        [
            .. from kind in candidates.GroupBy(candidate => candidate.Key.Kind)
            let others = new PageKey(kind.Key, "others")
            let named = before
                .Open.Select(page => page.Key)
                .Where(key => key.Kind == kind.Key && key != others)
                .Union(kind.Select(candidate => candidate.Key))
                .Take(MaxSubjects)
                .ToHashSet()
            from candidate in kind
            select named.Contains(candidate.Key) || candidate.Key.IsAboutImpact
                ? candidate
                : candidate with
                {
                    Key = others,
                },
        ];

    /// <summary>Counts the time since the previous list. A timer rests while its fault cannot be seen.</summary>
    private ImmutableArray<PageTimer> Advance(List<PageCandidate> candidates)
    {
        var elapsed = Max(_now - before.At ?? default, default);
        var present = candidates.ToLookup(candidate => (candidate.Key, candidate.Trigger));
        return
        [
            .. from same in present
            // Until an outage has paged, the time that clients have failed counts, whatever it was blamed on.
            let isShared = (
                same.Key.Trigger == PageTrigger.ClientsCannotWrite || same.Key.Trigger == PageTrigger.RequestsFail
            ) && !(same.Key.Key.IsAboutImpact ? before.IsImpactOpen : before.IsOutageOpen)
            let held = before
                .Timers.Where(timer => timer.Trigger == same.Key.Trigger && (isShared || timer.Key == same.Key.Key))
                .Max(timer => (TimeSpan?)timer.Held)
            select new PageTimer(
                same.Key.Key,
                same.Key.Trigger,
                (
                    held < same.Min(candidate => GetDelay(candidate, isPostponed: true)) && !before.IsOpen(same.Key.Key)
                        ? held + elapsed
                        : held
                ) ?? default,
                default
            ),
            .. from timer in before.Timers
            where !present.Contains((timer.Key, timer.Trigger))
            let away = timer.Away + (_evidence.CanSee(timer.Key.Kind) ? elapsed : default)
            where away <= timer.Trigger.Tolerance
            select timer with
            {
                Away = away,
            },
        ];
    }

    /// <summary>A fault that has come back must stay away for longer than it did the last time.</summary>
    private Page Open(PageKey key)
    {
        var away = _now - before.Resolved.LastOrDefault(page => page.Key == key)?.ClearSince;
        return new(key, _now, Max(_settings.HoldDown, away <= FlapWindow ? away.Value * 1.25 : default), "", "", []);
    }

    private Page Update(Page page, IEnumerable<PageCandidate> candidates)
    {
        var first = candidates.First();
        var incident = first.Incident?.Fault is null ? null : first.Incident;
        return page with
        {
            Title =
                incident?.Title
                ?? Incident.Shorten($"{first.Sentences.FirstOrDefault()?.ToString() ?? page.Key.Subject}".TrimEnd('.')),
            Advice = incident?.Advise(first.Sentences) ?? Incident.Join(first.Sentences.Skip(1)),
            Cause = first.Incident?.Cause,
            Remediation = incident?.Remediation ?? [],
            Conditions = [.. candidates.SelectMany(candidate => candidate.Needs).Select(kind => kind.Name).Distinct()],
            Scope = candidates.Min(candidate => candidate.Scope) ?? (_evidence.AreWritesClear ? null : page.Scope),
            WasSeen = true,
            IsUnknown = false,
            ClearSince = null,
        };
    }

    /// <summary>Updates a page whose fault is not found any more.</summary>
    private Page Release(Page page, bool standsIn, ImmutableArray<Incident> incidents)
    {
        if (!_evidence.CanSee(page))
        {
            return page with { IsUnknown = true, ClearSince = null };
        }
        var isWaiting = standsIn && page.Scope is not null;
        var isInRepair = analysis
            .Snapshot.Disks.ByHost[page.Key.Host]
            .Any(disk => disk.IsUnderWay && $"{disk.Disk.Id}" == page.Key.Disk);

        // A pause between two waves of failed requests looks like their end, so their page still asks for action.
        var lasting = page.IsAboutRequests ? incidents.FirstOrDefault(incident => incident.Cause == page.Cause) : null;
        return page with
        {
            Advice =
                isWaiting ? "The fault is no longer seen, but clients have not recovered yet."
                : isInRepair ? "The disk is being repaired. Do not pull it before it is empty."
                : page.IsAboutRequests ? lasting?.Advise([]) ?? MayReturn
                : "This needs no immediate action any more. The page resolves unless the fault returns.",
            Remediation = lasting?.Remediation ?? [],
            IsUnknown = false,
            ClearSince = isWaiting ? null : page.ClearSince ?? _now,
        };
    }
}
