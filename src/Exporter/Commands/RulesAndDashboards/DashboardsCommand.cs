using System.Text.Encodings.Web;
using System.Text.Json.Nodes;
using Clustermgr.Admin;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>The command dashboards, which prints the Grafana dashboards, adapted to a site.</summary>
internal static partial class DashboardsCommand
{
    public static readonly string[] Names = ["fleet", "cluster", "exporter"];

    private static readonly JsonSerializerOptions JsonOptions = new()
    {
        WriteIndented = true,
        // Match Grafana's export format, which does not escape quotes as \u0022.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        NewLine = "\n",
    };

    public static Command Create()
    {
        var name = Flag.OptionalArgument(
            "NAME",
            $"{string.Join(", ", Names)}; all by default, with --output or --format=grafana-configmap. "
                + "Example: cluster"
        );
        var flags = new ShippedFlags(
            ["grafana", "grafana-configmap"],
            "JSON that Grafana imports, or ConfigMaps that the sidecar of its Helm chart finds (default: grafana). "
                + "Example: --format=grafana-configmap"
        );
        var directory = Flag.Text("--output=DIR", "Write one file for each dashboard into this directory.");
        return new CliCommand(
            "dashboards",
            """
            Print the Grafana dashboards, adapted to your site.

            Name one dashboard to print it, or write all of them with --output.

            Example: clustermgr-exporter dashboards --output=/var/lib/grafana/dashboards

            Exit code: 0 printed or written, 1 a file could not be written, 2 a flag is invalid.
            """,
            [name, .. flags.All, directory],
            (values, session) =>
            {
                var options = flags.Read(values);
                var (chosen, target) = (values.Parse.GetValue(name), values.Parse.GetValue(directory));
                if (chosen is not null && !Names.Contains(chosen))
                {
                    values.Errors.Add(
                        $"there is no dashboard {Quoted.From(chosen)}{WordSuggestion.Hint(chosen, Names)}"
                    );
                }
                string[] names = chosen is null ? Names : [chosen];
                if (target is null && options.Kubernetes is null && names.Length > 1)
                {
                    values.Errors.Add($"name one of {string.Join(", ", names)}, or a directory for all: --output=DIR");
                }
                return _ => Task.FromResult(Print(names, options, target, session));
            }
        );
    }

    /// <param name="directory">The output directory; null to print to stdout.</param>
    private static int Print(string[] names, ShippedOptions options, string? directory, AdminSession session)
    {
        var texts = names.ToDictionary(
            name => options.Kubernetes is null ? $"{name}.json" : $"clustermgr-dashboard-{name}.yaml",
            name => Render(name, options)
        );
        if (directory is null)
        {
            session.Out.Write(string.Join("---\n", texts.Values));
            return ExitCodes.Done;
        }
        try
        {
            if (Path.GetDirectoryName(Path.GetFullPath(directory)) is { } parent && !Directory.Exists(parent))
            {
                session.WriteError($"--output {directory}: there is no directory {parent}");
                return ExitCodes.Failed;
            }
            Directory.CreateDirectory(directory);
            foreach (var (file, text) in texts)
            {
                OutputFile.Write(Path.Combine(directory, file), Encoding.UTF8.GetBytes(text));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            var hint = e is UnauthorizedAccessException ? "; name a directory that this user may write to" : "";
            session.WriteError($"--output {directory}: {e.Message.TrimEnd('.')}{hint}");
            return ExitCodes.Failed;
        }
        session.WriteError($"written to {directory}: {string.Join(", ", texts.Keys)}");
        return ExitCodes.Done;
    }

    private static string Render(string name, ShippedOptions options)
    {
        var text = EmbeddedFile.Read($"dashboards/{name}.json", typeof(DashboardsCommand));
        if (options.Selector is not null || !options.Severities.IsEmpty)
        {
            var dashboard = JsonNode.Parse(text)!;
            Change(dashboard, options);
            text = dashboard.ToJsonString(JsonOptions) + "\n";
        }
        return options.Kubernetes?.Dashboard(name, text) ?? text;
    }

    /// <summary>Applies the user's selector and severity names to all queries and value mappings of a
    /// dashboard.</summary>
    private static void Change(JsonNode? node, ShippedOptions options)
    {
        switch (node)
        {
            case JsonArray array:
                foreach (var element in array)
                {
                    Change(element, options);
                }
                break;
            case JsonObject @object:
                foreach (var (key, value) in @object.ToList())
                {
                    if (value is JsonValue && value.GetValueKind() == JsonValueKind.String)
                    {
                        var text = value.GetValue<string>();
                        @object[key] = key switch
                        {
                            "expr" or "query" or "definition" => Query(text, options),
                            "options" when text is ['/', .. var names, '/'] => $"/{RenameAll(names, options)}/",
                            _ => text,
                        };
                        continue;
                    }
                    Change(value, options);
                }
                Rename(@object, options.Severities);
                break;
        }
    }

    /// <summary>Renames the severities in a Grafana value mapping, such as {"page": {"text": "page"}}. All old keys are
    /// removed first, because one severity's new name may be another's old name.</summary>
    private static void Rename(JsonObject mapping, IReadOnlyDictionary<string, string> severities)
    {
        var entries = severities
            .Where(severity =>
                mapping[severity.Key] is JsonObject style && style["text"]?.GetValue<string>() == severity.Key
            )
            .Select(severity => (severity.Key, severity.Value, Style: (JsonObject)mapping[severity.Key]!))
            .ToList();
        entries.ForEach(entry => mapping.Remove(entry.Key));
        foreach (var (_, severity, style) in entries)
        {
            style["text"] = severity;
            mapping[severity] = style;
        }
    }

    private static string RenameAll(string alternatives, ShippedOptions options) =>
        string.Join('|', alternatives.Split('|').Select(options.RenameShipped).Distinct());

    private static string Query(string query, ShippedOptions options)
    {
        query = Severities()
            .Replace(query, severity =>
                severity.Groups["before"].Value + RenameAll(severity.Groups["values"].Value, options)
            );
        return options.Selector?.AddTo(query) ?? query;
    }

    [GeneratedRegex("""(?<before>severity(=~|!~|!=|=)")(?<values>[a-z|]+)""")]
    private static partial Regex Severities();
}
