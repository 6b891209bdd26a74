namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>A PromQL label clause: by (…) and on (…) keep the named labels; without (…) and ignoring (…) keep all
/// others.</summary>
/// <param name="Names">The label names, sorted and comma-separated.</param>
internal sealed record Grouping(string Names, bool KeepsNamed)
{
    public Grouping(IEnumerable<string> names, bool keeps)
        : this(string.Join(',', names.Order(StringComparer.Ordinal)), keeps) { }

    public bool Keeps(string name)
    {
        foreach (var named in Names.AsSpan().Split(','))
        {
            if (Names.AsSpan(named).SequenceEqual(name))
            {
                return KeepsNamed;
            }
        }
        return !KeepsNamed;
    }
}
