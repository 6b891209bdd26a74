namespace ClustermgrExporter.Scenarios.Alerts;

internal enum LossKind
{
    /// <summary>A page has not opened, or the condition of a ticket does not hold yet.</summary>
    Late,

    /// <summary>The condition says no, or a guard allows a change.</summary>
    AllClear,
}

/// <summary>One way in which a fault was reported worse than alone.</summary>
/// <param name="After">The seconds since the fault began, for the first or the second time.</param>
internal sealed record Loss(LossKind Kind, bool IsFirstTime, int After, string What);

/// <summary>Plays a fault twice beside other steps, and notes how the exporter has reacted.</summary>
internal sealed class WatchedFault
{
    /// <summary>The second at which the fault first begins.</summary>
    public const int Begin = 840;

    private const int Poll = 5,
        MaxDelay = 60;

    private readonly PairedFault _fault;
    private readonly Period[] _periods;
    private readonly Dictionary<int, ClusterAnalysis> _seen = [];
    private readonly List<(int At, PageKey Key)> _opened = [];

    /// <param name="getOthers">Returns the other steps for a run that ends at the given second.</param>
    public WatchedFault(PairedFault fault, Func<int, string> getOthers)
    {
        var length = 60 * (fault.Minutes + 1);
        var again = Begin + Math.Max(15 * 60, length + (11 * 60));
        (_fault, _periods) = (fault, [new(Begin, Begin + length), new(again, again + length)]);
        var steps =
            $"0 traffic 10; {getOthers(again + length)}; {fault.During(Begin, Begin + length)}; "
            + PairedFault.At(again, (fault.Again ?? fault).Begin);
        // The rules only deliver what the analysis decides, so one scrape at the end is enough.
        var settings = $"access refresh=300 jobs=120 volumes=20 step={again + length}";
        var incident = IncidentTable.Create(["past", $"{again + length}", "", steps, settings]);
        IncidentRun.Play(incident.WithDefaultIntervals() with { Script = incident.Script + Watch });
    }

    /// <summary>Whether the fault has paged or was diagnosed each time, so that there is something to lose.</summary>
    public bool IsReported(bool pages) =>
        _periods.All(period => pages ? GetOpened(period).Any() : FindDiagnosis(period) is not null);

    public IEnumerable<Loss> FindLosses(WatchedFault alone) =>
        _periods.SelectMany(period => FindDelays(alone, period).Concat(FindAllClears(alone, period)));

    public override string ToString() =>
        string.Join(", ", _opened.Select(page => $"{page.At} {page.Key.Kind} {page.Key.Subject}"));

    private void Watch(IncidentRun run)
    {
        List<PageKey> open = [];
        foreach (var second in new Period(0, _periods[^1].To).Seconds)
        {
            run.At($"{second + 2}", () =>
            {
                var analysis = run.Watchers[0].Analysis!;
                var before = open;
                open = [.. analysis.Paging.Open.Select(page => page.Key)];
                _opened.AddRange(open.Except(before).Select(key => (second, key)));
                if (_periods.Any(period => period.Contains(second)))
                {
                    _seen[second] = analysis;
                }
            });
        }
    }

    private IEnumerable<(int At, PageKey Key)> GetOpened(Period period) =>
        _opened.Where(page => period.Contains(page.At));

    private int? FindDiagnosis(Period period) =>
        period.Seconds.Cast<int?>().FirstOrDefault(second => _seen[second!.Value].Diagnosis.Holds(_fault.Condition));

    /// <summary>A ticket waits for an hour, so the start of its condition stands for its notification.</summary>
    private IEnumerable<Loss> FindDelays(WatchedFault alone, Period period)
    {
        List<(int? Alone, int? Beside, string What)> times =
        [
            .. from page in alone.GetOpened(period)
            let own = GetOpened(period).Where(other => other.Key == page.Key).Min(other => (int?)other.At)
            select (page.At, own, $"{page.Key.Kind} {page.Key.Subject}"),
        ];
        if (times.Count == 0)
        {
            times.Add((alone.FindDiagnosis(period), FindDiagnosis(period), _fault.Condition.Name));
        }
        return from time in times
            let beside = time.Beside ?? period.To
            where beside > time.Alone + MaxDelay
            select period.Lose(
                LossKind.Late,
                beside,
                $"{time.What} is late; alone it takes {time.Alone - period.From} s"
            );
    }

    /// <summary>Finds the last time of each all-clear that the fault alone has ruled out for a minute.</summary>
    private IEnumerable<Loss> FindAllClears(WatchedFault alone, Period period) =>
        from second in (period with { From = period.From + MaxDelay }).Seconds
        let lastMinute = new Period(second - MaxDelay, second + Poll).Seconds.Select(earlier => alone._seen[earlier])
        from what in FindAllClears([.. lastMinute], _seen[second])
        group second by what into same
        select period.Lose(LossKind.AllClear, same.Max(), same.Key);

    private IEnumerable<string> FindAllClears(List<ClusterAnalysis> alone, ClusterAnalysis beside) =>
        [
            .. from condition in alone[^1].Diagnosis.FindHolding(_fault.Condition)
            where alone.TrueForAll(one => one.Diagnosis.GetState(condition) == ConditionState.Yes)
            where beside.Diagnosis.CanDecide && beside.Diagnosis.GetState(condition) is (ConditionState.No or null)
            // Members are compared with the leader. If the faulty member leads, the others are the ones that differ.
            where condition.Kind != ConditionKind.MemberDiffers || !beside.Diagnosis.Holds(condition.Kind)
            select $"{condition.Kind.Name} says no",
            .. from guard in GetGuards(alone[^1], beside)
            where guard.Allows(beside) && !alone.Exists(guard.Allows)
            select $"the guard allows {guard.What}",
        ];

    /// <summary>The guards of a leader differ from those of a follower, so a member must have one role in both
    /// runs.</summary>
    private IEnumerable<(string What, Predicate<ClusterAnalysis> Allows)> GetGuards(
        ClusterAnalysis alone,
        ClusterAnalysis beside
    )
    {
        if (_fault.Condition == ConditionKind.DisksSilent)
        {
            yield return ("a change of a disk without reading volumes", analysis => analysis.Storage.DiskMap.IsCertain);
        }
        foreach (var (index, member) in alone.Snapshot.Members.Index())
        {
            if ((alone.Raft.Leader?.Name == member.Name) == (beside.Raft.Leader?.Name == member.Name))
            {
                yield return ($"a restart of {member.Name}", analysis => analysis.Raft.SafeToRestart[index] is true);
                yield return ($"a transfer to {member.Name}", analysis =>
                    LeaderGuards.Transfer(analysis, (ulong)index + 1).Objections.IsEmpty
                );
            }
        }
    }

    private sealed record Period(int From, int To)
    {
        public IEnumerable<int> Seconds => Enumerable.Sequence(From, To - Poll, Poll);

        public bool Contains(int second) => second >= From && second < To;

        public Loss Lose(LossKind kind, int second, string what) => new(kind, From == Begin, second - From, what);
    }
}
