namespace ClustermgrExporter.Alerting.PromQl;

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
