namespace ClustermgrExporter.Configuration;

internal sealed record ConfigContext(
    string Folder,
    IReadOnlyDictionary<string, string> Environment,
    ConfigProblems Problems
)
{
    public string MachineName { get; init; } = System.Environment.MachineName;
}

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
            var folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? "/";
            return Load() with { Reload = Load };

            ConfigResult Load()
            {
                var result = Parse(text, path, folder, environment);
                return result.Config is { } config
                    ? result with
                    {
                        Config = config with { Clusters = [.. config.Clusters.Select(AddCommandFlags)] },
                    }
                    : result;
            }

            ClusterConfig AddCommandFlags(ClusterConfig cluster) =>
                cluster with
                {
                    CommandFlags =
                        $"--config.file={ShellText.Quote(Path.GetFullPath(path))} --cluster={ShellText.Quote(cluster.Name)}",
                };
        }
        var problems = new ConfigProblems(path);
        var advice =
            file.Problem == FileText.Denied
                // systemd sets INVOCATION_ID for a service, which should get access through its group, not through
                // sudo.
                ? environment.ContainsKey("INVOCATION_ID")
                    ? $"let the group of the service read it: sudo chgrp {ShellText.Quote(Environment.UserName)} "
                        + $"{ShellText.Quote(path)} && sudo chmod g+r {ShellText.Quote(path)}"
                    : "run it with sudo"
                : "name a configuration file, exporter.example.yaml shows all keys";
        problems.Error(0, $"{file.Problem}; {advice}");
        return problems.ToResult(null);
    }

    /// <param name="name">The file name that error messages start with.</param>
    /// <param name="folder">The base directory for relative paths in the file.</param>
    public static ConfigResult Parse(
        string text,
        string name,
        string folder,
        IReadOnlyDictionary<string, string> environment
    )
    {
        var problems = new ConfigProblems(name);
        var root = YamlTree.Parse(text, problems);
        AlertingConfig? alerting = null;
        var config = root is null ? null : RootReader.Read(root, new(folder, environment, problems), out alerting);
        return problems.ToResult(config) with { Alerting = alerting };
    }
}
