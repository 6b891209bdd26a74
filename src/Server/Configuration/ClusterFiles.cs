using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads the files listed in cluster_files, which define more clusters. File names may have
/// wildcards.</summary>
internal static class ClusterFiles
{
    private const int MaxBytes = 16 << 20;

    /// <summary>Returns the files that match an absolute pattern, sorted by name, or the path itself if it has no
    /// wildcard.</summary>
    public static IEnumerable<string> Expand(string pattern)
    {
        if (!IsPattern(pattern))
        {
            return [pattern];
        }
        try
        {
            // As in a shell, wildcards do not match dotfiles, which editors and macOS create next to real files.
            return Directory
                .EnumerateFiles(Path.GetDirectoryName(pattern)!, Path.GetFileName(pattern))
                .Where(file => Path.GetFileName(file)[0] != '.' || Path.GetFileName(pattern)[0] == '.')
                .Order(StringComparer.Ordinal)
                .ToList();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return []; // ReadPatterns reports a missing or unreadable directory
        }
    }

    public static bool IsPattern(string path) => Path.GetFileName(path).AsSpan().ContainsAny('*', '?');

    public static ImmutableArray<string> ReadPatterns(ConfigSection top, ConfigContext context)
    {
        var patterns = ImmutableArray.CreateBuilder<string>();
        foreach (var (i, node) in (top.List("cluster_files") ?? []).Index())
        {
            var path = $"{top.GetPath("cluster_files")}[{i}]";
            if (top.ReadText(node, path) is not { } text)
            {
                continue;
            }
            path += $" {Quoted.From(text)}";
            if (Path.GetDirectoryName(text).AsSpan().ContainsAny('*', '?'))
            {
                context.Problems.Error(
                    node.Line,
                    $"{path} has a pattern in a directory; only the last part may have one, as clusters.d/*.yaml"
                );
            }
            else if (Path.GetFileName(text).Length == 0)
            {
                context.Problems.Error(node.Line, $"{path} names no file; write one, such as clusters.d/*.yaml");
            }
            else
            {
                var full = Path.Combine(context.Folder, text);
                patterns.Add(full);
                var (error, warning) = IsPattern(full) ? Examine(full) : ("", "");
                context.Problems.Report(node.Line, path, error, warning);
            }
        }
        return patterns.ToImmutable();
    }

    /// <summary>Checks why a pattern may miss files. An unreadable directory is an error, so that it is not mistaken
    /// for an empty one.</summary>
    private static (string Error, string Warning) Examine(string pattern)
    {
        var name = Path.GetFileName(pattern);
        try
        {
            // Look for a dotfile that the user probably meant to match, ignoring editor and macOS files (.#, ._, ..).
            var hidden = Directory
                .EnumerateFiles(Path.GetDirectoryName(pattern)!, name)
                .Select(file => Path.GetFileName(file))
                .FirstOrDefault(file => name[0] != '.' && file is ['.', not ('_' or '#' or '.'), ..]);
            if (hidden is null)
            {
                // An empty directory is fine, but warn if nothing matches while other .yml or .yaml files exist.
                var other = Expand(pattern).Any()
                    ? null
                    : Expand(Path.Combine(Path.GetDirectoryName(pattern)!, "*.y*ml")).FirstOrDefault();
                return ("", other is null ? "" : $"matches no file, and not {Quoted.From(Path.GetFileName(other))}");
            }
            const string Hint = "which begins with a dot; rename it if its clusters are to be polled";
            return ("", $"does not match {Quoted.From(hidden)}, {Hint}");
        }
        catch (DirectoryNotFoundException)
        {
            return ("is in a directory that does not exist; create it first", "");
        }
        catch (UnauthorizedAccessException)
        {
            return ("is in a directory that this user may not read", "");
        }
        catch (Exception e) when (e is IOException or ArgumentException)
        {
            return ($"cannot be listed ({e.GetType().Name})", "");
        }
    }

    /// <summary>Reads the clusters of all matching files. A file that several patterns match is read once.</summary>
    public static IEnumerable<ClusterConfig> Read(
        ImmutableArray<string> patterns,
        ConfigContext context,
        NameRegistry usedNames
    )
    {
        var clusters = new List<ClusterConfig>();
        foreach (var file in patterns.SelectMany(Expand).Distinct(StringComparer.Ordinal))
        {
            var problems = context.Problems.ForFile(file);
            var read = FileText.Read(file, MaxBytes);
            if (read.Text is not { } text)
            {
                problems.Error(0, $"{read.Problem}; it is named by cluster_files of {context.Problems.Source}");
                continue;
            }
            var here = context with { Folder = Path.GetDirectoryName(file) ?? "/", Problems = problems };
            // An empty file is an error: it may be partly written, and its clusters must not be dropped.
            if (
                YamlTree.Parse(text, problems) is { } root
                && root.Find("clusters") is not { IsNull: true }
                && ConfigSection.Open(root, "", problems) is { } top
            )
            {
                clusters.AddRange(RootReader.ReadClusters(top, here, usedNames, mayBeEmpty: true));
            }
        }
        return clusters;
    }
}
