using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class RulesReader
{
    private const int MaxBytes = 4 << 20;

    public static RulesFile? Read(string path, string folder, out string error)
    {
        var full = Path.GetFullPath(Path.Combine(folder, path));
        var file = FileText.Read(full, MaxBytes);
        error = file.Text is null
            ? $"{Quoted.From(path)}: {file.Problem}; make it with: "
                + $"clustermgr-exporter rules --output={ShellText.Quote(path)}"
            : "";
        return file.Text is { } text ? new(full, text) : null;
    }

    /// <summary>Replaces the configured rules file with the file given on the command line.</summary>
    public static ConfigResult Override(ConfigResult loaded, FlagValue path)
    {
        var rules = Read(path.Text, "", out var error);
        return loaded with
        {
            Config = rules is null || loaded.Config is not { } config ? null : config with { Rules = rules },
            Errors = rules is null ? [.. loaded.Errors, $"{path.Origin} {error}"] : loaded.Errors,
            Reload = loaded.Reload is { } again ? () => Override(again(), path) : null,
        };
    }
}
