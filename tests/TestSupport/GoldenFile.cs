namespace ClustermgrExporter.Tests.Support;

/// <summary>Compares output with a file in the repository. tests/regenerate.sh rewrites the files instead, so that
/// their diffs can be reviewed.</summary>
public static class GoldenFile
{
    public static bool IsUpdated => Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1";

    /// <param name="path">The golden file, relative to the repository root.</param>
    /// <param name="normalize">Removes from both texts what does not matter.</param>
    public static void AssertMatches(string path, string actual, Func<string, string>? normalize = null)
    {
        var file = Path.Combine(GetRepositoryRoot(), path);
        normalize ??= text => text;
        if (IsUpdated && !(File.Exists(file) && normalize(File.ReadAllText(file)) == normalize(actual)))
        {
            File.WriteAllText(file, actual);
        }
        Assert.True(File.Exists(file), $"{path} is missing: run tests/regenerate.sh, and read what it wrote");
        Assert.Equal(normalize(File.ReadAllText(file)), normalize(actual));
    }

    public static string GetRepositoryRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (folder is not null && !File.Exists(Path.Combine(folder.FullName, "Exporter.sln")))
        {
            folder = folder.Parent;
        }
        return folder?.FullName ?? throw new InvalidOperationException("the tests run outside of the repository");
    }
}
