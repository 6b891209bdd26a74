namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>The labels of a series, without the metric name. <see cref="LabelTable"/> interns label sets, so they can
/// be compared by reference.</summary>
internal sealed class LabelSet(LabelTable table, KeyValuePair<string, string>[] pairs)
{
    private (Grouping By, LabelSet Part)[] _projections = [];

    public IReadOnlyList<KeyValuePair<string, string>> Pairs => pairs;

    public ReadOnlySpan<KeyValuePair<string, string>> Span => pairs;

    /// <summary>Returns a label's value, or an empty string if the label is absent, as in PromQL.</summary>
    public string this[string name] => Find(pairs, name);

    public static string Find(ReadOnlySpan<KeyValuePair<string, string>> labels, string name)
    {
        foreach (var (key, value) in labels)
        {
            if (key == name)
            {
                return value;
            }
        }
        return "";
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
