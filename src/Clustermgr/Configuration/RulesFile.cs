using Clustermgr.Formatting;

namespace Clustermgr.Configuration;

public sealed record RulesFile(string Path, string Text)
{
    /// <summary>The command for messages that do not know the site's configuration file.</summary>
    public const string PrintCommand = "clustermgr-exporter rules --config.file=CONFIG";

    /// <summary>Returns the command that writes a site's rules again.</summary>
    /// <param name="configFile">Null if flags configure the exporter.</param>
    public static string GetPrintCommand(string? configFile, string output = "RULES_FILE")
    {
        var source = configFile is null ? "" : $" --config.file={ShellText.Quote(configFile)}";
        return $"clustermgr-exporter rules{source} --output={ShellText.Quote(output)}";
    }
}
