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
        return new Verb(
            "version",
            """
            Print the version, the commit that it was built from, and what it runs on.

            Example: clustermgr-exporter version -o json
            """,
            [output],
            (values, session) =>
            {
                var json = output.Json(values);
                var (version, revision) = BuildVersion.Current;
                var document = new VersionDocument(
                    version,
                    revision,
                    RuntimeInformation.FrameworkDescription,
                    RuntimeInformation.RuntimeIdentifier
                );
                return _ =>
                {
                    session.Out.Write(
                        json
                            ? CommandJson.Format(document)
                            : $"clustermgr-exporter {version}\nrevision  {revision}\nruntime   {document.Runtime}\n"
                                + $"platform  {document.Platform}\n"
                    );
                    return Task.FromResult(ExitCodes.Done);
                };
            }
        );
    }
}
