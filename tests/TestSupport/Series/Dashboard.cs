namespace ClustermgrExporter.Tests.Support;

/// <summary>A Grafana dashboard, parsed from a JSON file in dashboards/.</summary>
internal sealed record Dashboard(string Name, JsonObject Json)
{
    public static readonly IReadOnlyList<string> Names = ["fleet", "cluster", "exporter"];

    public static string PathOf(string repository, string name) =>
        Path.Combine(repository, "dashboards", $"{name}.json");

    public static Dashboard Load(string repository, string name) =>
        new(name, JsonNode.Parse(File.ReadAllText(PathOf(repository, name)))!.AsObject());

    /// <summary>All panels, including rows and the panels inside them.</summary>
    public IEnumerable<JsonObject> Panels =>
        Objects(Json, "panels").SelectMany(panel => Objects(panel, "panels").Prepend(panel));

    public IEnumerable<JsonObject> Variables =>
        Json["templating"] is JsonObject templating ? Objects(templating, "list") : [];

    public IEnumerable<JsonObject> QueryVariables => Variables.Where(variable => Text(variable, "type") == "query");

    public IEnumerable<JsonObject> Annotations =>
        Json["annotations"] is JsonObject annotations ? Objects(annotations, "list") : [];

    public IEnumerable<PanelQuery> Queries => Panels.SelectMany(QueriesOf);

    public static IEnumerable<PanelQuery> QueriesOf(JsonObject panel) =>
        Objects(panel, "targets")
            .Select(target => new PanelQuery(
                Text(panel, "title"),
                Text(target, "refId"),
                Text(target, "expr"),
                target["instant"] is JsonValue instant && instant.GetValue<bool>()
            ));

    /// <summary>True if the panel shows data, that is, unless it is a row heading or a text panel.</summary>
    public static bool IsShown(JsonObject panel) => Text(panel, "type") is not ("row" or "text");

    /// <summary>Returns the objects in the array under the key, or an empty list if the key is missing.</summary>
    public static IEnumerable<JsonObject> Objects(JsonObject node, string key) =>
        node[key] is JsonArray list ? list.OfType<JsonObject>() : [];

    /// <summary>Returns the string under the key, or an empty string if the value is missing or not a string.</summary>
    public static string Text(JsonNode? node, string key) =>
        node is JsonObject known && known[key] is JsonValue value && value.TryGetValue<string>(out var text)
            ? text
            : "";

    /// <summary>Returns every JSON object in the node, at any depth.</summary>
    public static IEnumerable<JsonObject> Everything(JsonNode? node) =>
        node switch
        {
            JsonObject map => map.SelectMany(entry => Everything(entry.Value)).Prepend(map),
            JsonArray list => list.SelectMany(Everything),
            _ => [],
        };
}
