using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class RulesReader
{
    public const int MaxBytes = 4 << 20;

    public static Parsed<RulesFile> Read(string path, string folder)
    {
        var full = Path.GetFullPath(Path.Combine(folder, path));
        var file = FileText.Read(full, MaxBytes);
        return file.Text is { } text
            ? new RulesFile(full, text)
            : new Invalid($"{Quoted.From(path)}: {file.Problem}; restore it, or use the built-in rules");
    }

    public static RuleSettings ReadSettings(ConfigSection top)
    {
        if (top.Section("rules") is not { } rules)
        {
            return RuleSettings.Default;
        }

        List<RuleChange> changes = [];
        var set = rules.Section("set");
        foreach (var alert in set?.TakeKeys() ?? [])
        {
            var keys = set!.Section(alert);
            foreach (var key in keys?.TakeKeys() ?? [])
            {
                changes.Add(new(keys!.GetPath(key), alert, key, keys.Text(key) ?? "") { Line = keys.GetLine(key) });
            }
        }
        foreach (var alert in rules.Texts("drop").DistinctBy(name => Regex.Replace(name, "^Clustermgr", "")))
        {
            changes.Add(new(rules.GetPath("drop"), alert) { Line = rules.GetLine("drop") });
        }
        return new([.. changes]);
    }

    /// <summary>Replaces the configured rules file with the file given on the command line.</summary>
    public static ConfigResult Override(ConfigResult loaded, FlagValue path)
    {
        var (rules, error) = Read(path.Text, "");
        return loaded with
        {
            Config = rules is null || loaded.Config is not { } config ? null : config with { Rules = rules },
            Errors = rules is null ? [.. loaded.Errors, $"{path.Origin} {error}"] : loaded.Errors,
            Reload = loaded.Reload is { } again ? () => Override(again(), path) : null,
        };
    }
}
