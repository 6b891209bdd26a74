using Clustermgr.Formatting;
using Clustermgr.Sources;

namespace ClustermgrExporter.Commands.Setup;

internal static class TestPageCommand
{
    private const string Help = """
        Send a test page, and follow it from the exporter to the receiver.

        It wakes whoever is on call, and resolves by itself after 5 minutes. Run it on the exporter's host, as a user who
        may write to its --storage.path. With --web.enable-lifecycle, it also works from elsewhere.

        Exit code: 0 no hop failed, 1 a hop failed, 2 the command line or the file is invalid.

        Example: clustermgr-exporter test-page --prometheus=http://localhost:9090
        """;

    public static Command Create()
    {
        var clusters = new ClusterFlags();
        var siteFlags = new SiteFlags();
        var timeout = Flag.Text("--timeout=DURATION", "Time to wait for each hop (default: 2m). Example: --timeout=3m");
        var output = OutputFlag.Create();
        return new CliCommand(
            "test-page",
            Help,
            [.. clusters.All, .. siteFlags.All, timeout, output],
            (values, session) =>
            {
                var loaded = clusters.HasSource(values) ? clusters.Load(values) : null;
                var site = siteFlags.Read(values, loaded, session);
                if (site.Exporter is null)
                {
                    values.Errors.Add("a test page needs a running exporter; name it with --exporter=URL");
                }
                var patience = DurationText.ParseUnbounded(values.Text(timeout)?.Text ?? "2m");
                if (!(patience > TimeSpan.Zero && patience <= TestPage.Duration))
                {
                    values.Errors.Add("--timeout must be a duration of up to 5m, for which the test page lasts");
                }
                var cluster = clusters.GetNames(values).LastOrDefault();
                var checks = new CheckList(session, output.Json(values));
                return async ct =>
                {
                    var trace = new TestPageTrace(site, checks, patience!.Value, session, ct);
                    await checks.RunAsync(() => trace.RunAsync(cluster, loaded?.Config?.Clusters ?? []));
                    return checks.Finish(trace.Conclude());
                };
            }
        );
    }
}
