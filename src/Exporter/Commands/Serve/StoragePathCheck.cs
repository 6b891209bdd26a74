using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Commands.Serve;

internal static class StoragePathCheck
{
    public const string Default = "/var/lib/clustermgr-exporter";

    public static Parsed<string> Parse(string text)
    {
        if (text == "none")
        {
            return default;
        }
        var probe = Path.Combine(text, $".probe-{Environment.ProcessId}");
        try
        {
            File.WriteAllBytes(probe, []);
            File.Delete(probe);
            return Path.GetFullPath(text);
        }
        catch (IOException) when (StorageDirectory.WasUsed(text))
        {
            // The flag is right, and the file system has failed. Monitoring goes on, and reports the problem.
            return Path.GetFullPath(text);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return new Invalid($"{Quoted.From(text)} {Explain(text, e)}");
        }
    }

    private static string Explain(string directory, Exception e)
    {
        var (name, user) = (ShellText.Quote(directory), FileOwner.OfProcess?.User);
        return !Directory.Exists(directory) ? $"is not a directory; create it: mkdir -p {name}"
            : e is UnauthorizedAccessException
            && user is not null
            && FileOwner.Find(directory)?.User is { } owner
            && owner != user
                ? $"belongs to user {owner}, and this program runs as user {user}; as root: chown {user} {name}"
            : $"cannot be written to: {TextSanitizer.Clean(e.Message)}";
    }
}
