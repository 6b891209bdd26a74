namespace ClustermgrExporter.RuleEngine.Templates;

/// <summary>The variables of one template block. The outermost scope holds those that Prometheus predefines.</summary>
internal sealed class TemplateScope(TemplateContext context, TemplateScope? outer = null)
{
    private readonly Dictionary<string, object?> _variables = outer is not null
        ? []
        : new()
        {
            ["$"] = context,
            ["$labels"] = context.Labels,
            ["$externalLabels"] = context.ExternalLabels,
            ["$externalURL"] = context.ExternalUrl,
            ["$value"] = context.Value,
        };

    public TemplateContext Context => context;

    public TemplateScope Enter() => new(context, this);

    public object? Get(string name) => FindOwner(name)._variables[name];

    public void Set(string name, object? value, bool declares) =>
        (declares ? this : FindOwner(name))._variables[name] = value;

    private TemplateScope FindOwner(string name) =>
        _variables.ContainsKey(name)
            ? this
            : outer?.FindOwner(name) ?? throw new FormatException($"{name} is not supported by the exporter");
}
