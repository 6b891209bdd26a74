using System.Security.Cryptography;
using Clustermgr.Configuration;
using ClustermgrExporter.Alerting.Rules.Editing;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Alerting.Rules;

/// <summary>What the text of a rules file shows, without evaluating it.</summary>
internal static class RuleTexts
{
    private const string Signature = "# Generated from the exporter's configuration. SHA-256 of the lines above: ";

    private const string SignatureOfFlags = "# Generated with the flags of a command. SHA-256 of the lines above: ";

    /// <summary>Returns the rules that Prometheus needs for a validated configuration.</summary>
    public static string GetConfigured(ExporterConfig config)
    {
        var editor = new RuleEditor((_, _) => { }, (_, _) => { });
        foreach (var change in config.RuleSettings.Changes)
        {
            editor.Apply(change);
        }
        return config.Rules?.Text ?? $"{editor.Rules}";
    }

    /// <summary>Returns each rule with its group, from a Prometheus rules file or a PrometheusRule resource.</summary>
    public static IEnumerable<(YamlNode Rule, YamlNode Group)> FindRules(YamlNode? root) =>
        ((root?.Find("spec") ?? root)?.Find("groups")?.Items ?? []).SelectMany(group =>
            (group.Find("rules")?.Items ?? []).Select(rule => (rule, group))
        );

    /// <summary>Lists the alerts; none if the text is not YAML.</summary>
    public static List<(string Name, string Severity)> ListAlerts(string text) =>
        [
            .. from found in FindRules(YamlTree.Parse(text, new(""), isRules: true))
            where found.Rule.Find("alert") is not null
            let severity = found.Rule.Find("labels")?.Find("severity") ?? found.Group.Find("labels")?.Find("severity")
            select (found.Rule.Get("alert").Text, severity?.Text ?? ""),
        ];

    /// <summary>Marks rules that follow from the configuration alone, so that no copy of them needs to be kept.
    /// </summary>
    public static string Sign(string text) => IsGenerated(text) ? text : $"{text}{Signature}{GetDigest(text)}\n";

    /// <summary>Marks rules that flags have changed. Only a later edit makes them worth a copy.</summary>
    public static string SignFlags(string text) =>
        IsGenerated(text) ? text : $"{text}{SignatureOfFlags}{GetDigest(text)}\n";

    public static bool IsFromFlags(string text) => HasSignature(Normalize(text), SignatureOfFlags);

    /// <summary>Whether a release has shipped exactly this file, or it is signed and has not been edited since.
    /// </summary>
    public static bool IsGenerated(string text)
    {
        text = Normalize(text);
        return text == BuiltInRules.Read()
            || EmbeddedFile.Read("released-rules.txt").Contains(GetDigest(text), StringComparison.Ordinal)
            || HasSignature(text, Signature);
    }

    private static string Normalize(string text) => text.ReplaceLineEndings("\n").TrimEnd() + "\n";

    private static bool HasSignature(string text, string signature) =>
        text.Split(signature) is [var rules, var digest] && digest == $"{GetDigest(rules)}\n";

    private static string GetDigest(string text)
    {
        OpenSsl.Require("the checksum of a rules file");
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }
}
