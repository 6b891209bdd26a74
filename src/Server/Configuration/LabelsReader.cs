using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class LabelsReader
{
    private const int MaxLabels = 20,
        MaxCharacters = 200;

    /// <summary>Names that custom labels may not use: those that Prometheus sets, and those on cluster
    /// metrics.</summary>
    public static readonly ImmutableArray<string> Reserved =
    [
        "exported_cluster",
        "instance",
        "job",
        "le",
        "quantile",
        "cluster",
        "code_mode",
        "dialect",
        "disk_id",
        "endpoint",
        "host",
        "idc",
        "kind",
        "left",
        "member",
        "missing",
        "node_id",
        "node_type",
        "of",
        "outcome",
        "path",
        "peer",
        "rack",
        "service",
        "stage",
        "state",
        "status",
        "task",
    ];

    /// <summary>Label names of the series about conditions and pages. They work if every scrape has
    /// honor_labels.</summary>
    public static readonly ImmutableArray<string> Discouraged =
    [
        "condition",
        "page",
        "scope",
        "subject",
        "text",
        "topic",
    ];

    public static ImmutableSortedDictionary<string, string> Read(ConfigSection cluster)
    {
        var labels = cluster.Map("labels", Validate);
        if (labels.Count > MaxLabels)
        {
            cluster.Error("labels", $"has {labels.Count} labels; a cluster has at most {MaxLabels}");
        }
        foreach (var name in labels.Keys.Intersect(Discouraged, StringComparer.Ordinal))
        {
            cluster.Warning(
                "labels",
                $"has {name}, which series have too; choose another name, or alerts need honor_labels in every scrape"
            );
        }
        return labels;
    }

    /// <summary>Returns an error message if the name is not a valid label name, or else an empty string.</summary>
    public static string ValidateName(string name) =>
        name.Length > 0
        && (char.IsAsciiLetter(name[0]) || name[0] == '_')
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_')
            ? ""
            : "is not a label name; write letters, digits and _, as region";

    private static string Validate(string name, string value)
    {
        if (name.StartsWith("__", StringComparison.Ordinal) || Reserved.Contains(name))
        {
            return "is a reserved label name; choose another name";
        }
        if (ValidateName(name) is { Length: > 0 } error)
        {
            return error;
        }
        if (value.Length is 0 or > MaxCharacters)
        {
            return $"has {value.Length} characters; write 1 to {MaxCharacters}";
        }
        return ClusterReader.IsPrintable(value)
            ? ""
            : $"{Quoted.From(value)} contains a non-printable character; remove it";
    }
}
