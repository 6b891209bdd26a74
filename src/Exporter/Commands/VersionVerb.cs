using System.Runtime.InteropServices;

namespace ClustermgrExporter.Commands;

/// <summary>The output of the version command.</summary>
/// <param name="Runtime">For example ".NET 10.0.12".</param>
/// <param name="Platform">For example "linux-x64".</param>
internal sealed record VersionDocument(string Version, string Revision, string Runtime, string Platform);

internal static class VersionVerb
{
    public static Command Create()
    {
        var output = OutputFlag.Create();
        return Verb.Print(
            "version",
            """
            Print the version, the commit that it was built from, and what it runs on.

            Example: clustermgr-exporter version -o json
            """,
            values =>
            {
                var (version, revision) = BuildVersion.Current;
                var (runtime, platform) = (
                    RuntimeInformation.FrameworkDescription,
                    RuntimeInformation.RuntimeIdentifier
                );
                return output.Json(values)
                    ? CommandJson.Format(new VersionDocument(version, revision, runtime, platform))
                    : $"clustermgr-exporter {version}\nrevision  {revision}\nruntime   {runtime}\nplatform  {platform}\n";
            },
            output
        );
    }
}
