using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads a configuration file. All problems are returned as errors in the result, never thrown.</summary>
internal static class ConfigLoader
{
    private const int MaxBytes = 16 << 20;

    /// <param name="path">The path as the user gave it; error messages start with it.</param>
    public static ConfigResult Load(string path, IReadOnlyDictionary<string, string> environment)
    {
        var file = FileText.Read(path, MaxBytes);
        if (file.Text is { } text)
        {
            var full = Path.GetFullPath(path);
            return Load() with { Reload = Load };

            ConfigResult Load() =>
                Parse(text, path, Path.GetDirectoryName(full) ?? "/", environment, FormatFlags) with
                {
                    File = path,
                };

            string FormatFlags(string cluster) =>
                $"--config.file={ShellText.Quote(full)} --cluster={ShellText.Quote(cluster)}";
        }
        var problems = new ConfigProblems(path);
        var advice =
            file.Problem == FileText.Denied
                ? DescribeDenial(path)
                : "name a configuration file, exporter.example.yaml shows all keys";
        problems.Error(0, $"{file.Problem}; {advice}");
        return problems.ToResult(null);
    }

    /// <summary>A service should get access through its group, a person through sudo.</summary>
    private static string DescribeDenial(string path)
    {
        var name = ShellText.Quote(path);
        return (FileOwner.Find(path), FileOwner.OfProcess) is ({ } file, { } own)
            ? $"it has {file}, and this program runs as {own.User}:{own.Group}. For a service, as root: "
                + $"chgrp {own.Group} {name} && chmod g+r {name}. Otherwise run it with sudo"
            : $"the user {Environment.UserName} may not enter its directory; run it with sudo";
    }

    /// <param name="name">The file name that error messages start with.</param>
    /// <param name="folder">The base directory for relative paths in the file.</param>
    public static ConfigResult Parse(
        string text,
        string name,
        string folder,
        IReadOnlyDictionary<string, string> environment,
        Func<string, string>? commandFlags = null
    )
    {
        var context = new ConfigContext(folder, environment, new(name)) { CommandFlags = commandFlags };
        return RootReader.Read(YamlTree.Parse(text, context.Problems), context);
    }
}
