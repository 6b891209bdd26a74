using System.Runtime.InteropServices;

namespace ClustermgrExporter.Commands;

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
                    : $"clustermgr-exporter {version}\nrevision  {revision}\n"
                        + $"runtime   {runtime}\nplatform  {platform}\n";
            },
            output
        );
    }
}
