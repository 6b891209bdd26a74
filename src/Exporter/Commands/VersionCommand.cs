using System.Runtime.InteropServices;
using Clustermgr.Client;

namespace ClustermgrExporter.Commands;

internal static class VersionCommand
{
    public static Command Create()
    {
        var output = OutputFlag.Create();
        return CliCommand.Print(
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
