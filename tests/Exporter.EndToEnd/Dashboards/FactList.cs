namespace ClustermgrExporter.EndToEnd.Dashboards;

/// <summary>Builds the list of expected query results for one dashboard, panel by panel.</summary>
internal sealed class FactList(bool rowsAreClusters)
{
    private readonly List<Fact> _facts = [];
    private string _panel = "";
    private string _refId = "A";

    public IReadOnlyList<Fact> All => _facts;

    /// <summary>Selects the panel, and its query A, to which the following expectations apply.</summary>
    public FactList Panel(string title)
    {
        _panel = title;
        _refId = "A";
        return this;
    }

    public FactList Query(string refId)
    {
        _refId = refId;
        return this;
    }

    public FactList Is(string cluster, double value, params IEnumerable<(string Name, string Value)> labels) =>
        Within(cluster, value, value, labels);

    public FactList None(string cluster, params IEnumerable<(string Name, string Value)> labels) =>
        Within(cluster, double.NaN, double.NaN, labels);

    public FactList Within(
        string cluster,
        double least,
        double most,
        params IEnumerable<(string Name, string Value)> labels
    )
    {
        if (rowsAreClusters && cluster.Length > 0)
        {
            labels = labels.Append(("cluster", cluster));
        }
        _facts.Add(new Fact(_panel, cluster, _refId, [.. labels], least, most));
        return this;
    }
}
