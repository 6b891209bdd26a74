using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class TelemetryPath
{
    public const string Default = "/metrics";

    /// <summary>Returns why a path cannot be used for the metrics endpoint, or an empty string if it can.</summary>
    public static string Validate(string path)
    {
        // Reject characters that have a meaning in route patterns, or that a proxy would rewrite.
        var good =
            path.StartsWith('/')
            && !path.Contains("//", StringComparison.Ordinal)
            && path.All(character => char.IsAsciiLetterOrDigit(character) || "/-_.~".Contains(character));
        if (!good)
        {
            return $"{Quoted.From(path)} is not a path; write letters, digits and - _ . ~ after a slash, such as "
                + $"{Default}";
        }
        if (path == WebPaths.Status)
        {
            return $"\"/\" is the status page; choose another path, such as {Default}";
        }
        return WebPaths.IsTaken(path)
            ? $"{Quoted.From(path)} is already used by another page; choose another path, such as {Default}"
            : "";
    }
}
