namespace ClustermgrExporter.Tests.Support;

internal static class SiteRules
{
    /// <summary>Loads a text as the exporter loads its rules_file.</summary>
    public static (AlertRules Rules, ConfigResult Problems) Parse(string text)
    {
        var config = new ExporterConfig { Clusters = [], Rules = new("site.yaml", text) };
        var problems = new ConfigProblems(config.Rules.Path);
        var rules = CustomRules.Load(config, problems, problems);
        return (rules, problems.ToResult(config));
    }
}
