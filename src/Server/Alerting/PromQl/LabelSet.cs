namespace ClustermgrExporter.Alerting.PromQl;

/// <summary>The labels of a series, without the metric name. <see cref="LabelTable"/> interns label sets, so they can
/// be compared by reference.</summary>
internal sealed class LabelSet(LabelTable table, KeyValuePair<string, string>[] pairs)
{
    private (Grouping By, LabelSet Part)[] _projections = [];

    public IReadOnlyList<KeyValuePair<string, string>> Pairs => pairs;

    /// <summary>Returns a label's value, or an empty string if the label is absent, as in PromQL.</summary>
    public string this[string name]
    {
        get
        {
            foreach (var (key, value) in pairs)
            {
                if (key == name)
                {
                    return value;
                }
            }
            return "";
        }
    }

    /// <summary>Returns the labels that a by, without, on or ignoring clause keeps. The result is cached.</summary>
    public LabelSet Project(Grouping by)
    {
        foreach (var (known, part) in _projections)
        {
            if (known.Equals(by))
            {
                return part;
            }
        }
        return AddProjection(by);
    }

    private LabelSet AddProjection(Grouping by)
    {
        var projection = table.Intern([.. pairs.Where(pair => by.Keeps(pair.Key))]);
        _projections = [.. _projections, (by, projection)];
        return projection;
    }

    public void ForgetProjections() => _projections = [];

    /// <summary>Returns a copy with one label set. An empty value removes the label.</summary>
    public LabelSet With(string name, string value)
    {
        var before = 0;
        while (before < pairs.Length && string.CompareOrdinal(pairs[before].Key, name) < 0)
        {
            before++;
        }
        var after = pairs.AsSpan(before < pairs.Length && pairs[before].Key == name ? before + 1 : before);
        return table.Intern(
            value.Length == 0
                ? [.. pairs.AsSpan(0, before), .. after]
                : [.. pairs.AsSpan(0, before), new(name, value), .. after]
        );
    }

    public override string ToString() =>
        $"{{{string.Join(", ", pairs.Select(pair => $"{pair.Key}=\"{pair.Value}\""))}}}";
}

internal sealed class LabelTable
{
    private readonly Dictionary<KeyValuePair<string, string>[], LabelSet> _sets = new(new ByContents());

    public LabelTable() => Empty = Intern([]);

    public LabelSet Empty { get; }

    /// <param name="pairs">The labels, sorted by name. The table retains the array.</param>
    public LabelSet Intern(KeyValuePair<string, string>[] pairs)
    {
        if (!_sets.TryGetValue(pairs, out var set))
        {
            _sets.Add(pairs, set = new LabelSet(this, pairs));
        }
        return set;
    }

    public void RetainOnly(IEnumerable<LabelSet> sets)
    {
        var kept = sets.Append(Empty).ToHashSet();
        foreach (var (pairs, set) in _sets)
        {
            if (kept.Contains(set))
            {
                set.ForgetProjections();
            }
            else
            {
                _sets.Remove(pairs);
            }
        }
    }

    private sealed class ByContents : IEqualityComparer<KeyValuePair<string, string>[]>
    {
        // The default comparer of KeyValuePair uses reflection, which is slow.
        private static readonly EqualityComparer<KeyValuePair<string, string>> PairComparer = EqualityComparer<
            KeyValuePair<string, string>
        >.Create((x, y) => x.Key == y.Key && x.Value == y.Value);

        public bool Equals(KeyValuePair<string, string>[]? x, KeyValuePair<string, string>[]? y) =>
            x.AsSpan().SequenceEqual(y, PairComparer);

        public int GetHashCode(KeyValuePair<string, string>[] pairs)
        {
            var hash = new HashCode();

            // Values tell the sets apart. Descriptions are long, and their end and length suffice.
            foreach (var (name, value) in pairs)
            {
                hash.Add((name.Length << 16) + value.Length);
                hash.AddBytes(
                    System.Runtime.InteropServices.MemoryMarshal.AsBytes(value.AsSpan(Math.Max(0, value.Length - 16)))
                );
            }
            return hash.ToHashCode();
        }
    }
}

/// <summary>A PromQL label clause: by (…) and on (…) keep the named labels; without (…) and ignoring (…) keep all
/// others.</summary>
/// <param name="Names">The label names, sorted and comma-separated.</param>
internal sealed record Grouping(string Names, bool KeepsNamed)
{
    public Grouping(IEnumerable<string> names, bool keeps)
        : this(string.Join(',', names.Order(StringComparer.Ordinal)), keeps) { }

    public bool Keeps(string name) => Names.Split(',').Contains(name) == KeepsNamed;
}
