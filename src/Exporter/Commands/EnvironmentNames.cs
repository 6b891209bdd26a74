using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands;

/// <summary>Maps flags to environment variables: --config.file becomes CLUSTERMGR_EXPORTER_CONFIG_FILE.</summary>
internal static partial class EnvironmentNames
{
    private const string Prefix = "CLUSTERMGR_EXPORTER_";

    public static string GetName(string flag) =>
        Prefix + flag.TrimStart('-').Replace('.', '_').Replace('-', '_').ToUpperInvariant();

    /// <summary>Returns a warning for each CLUSTERMGR_EXPORTER_* variable that matches no flag of any
    /// command.</summary>
    public static IEnumerable<string> FindUnknown(FlagValues values)
    {
        var known = CommandLine
            .ListOptions(values.Parse.RootCommandResult.Command)
            .Where(option => option.Name is not ("--help" or "--version"))
            .Select(option => GetName(option.Name))
            .ToHashSet(StringComparer.Ordinal);
        return values
            .Environment.Keys.Where(name => name.StartsWith(Prefix, StringComparison.Ordinal))
            .Where(name => !known.Contains(name) && !FromKubernetes.IsMatch(name))
            .Order(StringComparer.Ordinal)
            .Select(name =>
                $"the environment variable {name} matches no flag and is ignored"
                + WordSuggestion.Hint(name, known.Order(StringComparer.Ordinal), "--help lists the flags")
            );
    }

    // Kubernetes injects these variables into every pod in a namespace with a Service named clustermgr-exporter.
    [GeneratedRegex("^CLUSTERMGR_EXPORTER_(SERVICE_HOST|SERVICE_PORT(_.*)?|PORT(_.*)?)$")]
    private static partial Regex FromKubernetes { get; }
}
