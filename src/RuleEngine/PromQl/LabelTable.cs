using Pairs = System.ReadOnlySpan<System.Collections.Generic.KeyValuePair<string, string>>;

namespace ClustermgrExporter.RuleEngine.PromQl;

internal sealed class LabelTable
{
    private readonly Dictionary<KeyValuePair<string, string>[], LabelSet> _sets = new(new ByContents());

    public LabelTable() => Empty = Intern([]);

    public LabelSet Empty { get; }

    /// <param name="pairs">The labels, sorted by name.</param>
    public LabelSet Intern(Pairs pairs)
    {
        if (!_sets.GetAlternateLookup<Pairs>().TryGetValue(pairs, out var set))
        {
            var kept = pairs.ToArray();
            _sets.Add(kept, set = new LabelSet(this, kept));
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

    private sealed class ByContents
        : IEqualityComparer<KeyValuePair<string, string>[]>,
            IAlternateEqualityComparer<Pairs, KeyValuePair<string, string>[]>
    {
        public KeyValuePair<string, string>[] Create(Pairs alternate) => alternate.ToArray();

        public bool Equals(KeyValuePair<string, string>[]? x, KeyValuePair<string, string>[]? y) =>
            Equals(x.AsSpan(), y!);

        public bool Equals(Pairs alternate, KeyValuePair<string, string>[] other)
        {
            var isSame = alternate.Length == other.Length;
            for (var i = 0; isSame && i < other.Length; i++)
            {
                isSame = alternate[i].Key == other[i].Key && alternate[i].Value == other[i].Value;
            }
            return isSame;
        }

        public int GetHashCode(KeyValuePair<string, string>[] obj) => GetHashCode(obj.AsSpan());

        public int GetHashCode(Pairs alternate)
        {
            var hash = new HashCode();

            // Values tell the sets apart. Descriptions are long, and their end and length suffice.
            foreach (var (name, value) in alternate)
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
