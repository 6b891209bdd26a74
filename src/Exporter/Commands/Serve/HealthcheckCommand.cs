using Clustermgr.Client;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>The command healthcheck, which asks a running exporter whether it is ready.</summary>
internal static class HealthcheckCommand
{
    private const int MaxBytes = 4096;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(5);

    public static Command Create()
    {
        var url = Flag.Text(
            "--url=URL",
            "URL of the exporter, including its route prefix, or unix:/path (default: "
                + $"{ExporterAddress.DefaultUrl}, or where the exporter of the same container listens). Example: "
                + "--url=https://127.0.0.1:19998/clustermgr"
        );
        var authority = Flag.Text("--tls.ca-file=FILE", "PEM file with its CA certificate (default: the system's).");
        var certificate = Flag.Text(
            "--tls.cert-file=FILE",
            "PEM file with a client certificate, if the exporter requires one."
        );
        var key = Flag.Text("--tls.key-file=FILE", "PEM file with the certificate's key.");
        var output = OutputFlag.Create();
        return new CliCommand(
            "healthcheck",
            """
            Check whether a running exporter is ready.

            The certificate of a loopback address is not verified. If the server requires a password, serve with
            --web.health-without-auth; if it requires a client certificate, name one here.

            Exit code: 0 ready, 1 not ready or no answer within 5 s, 2 a flag is invalid.
            """,
            [url, authority, certificate, key, output],
            (values, session) =>
            {
                var json = output.Json(values);
                var target = values.Parse.GetValue(url) ?? FindUrl(ReadArguments(), session.Environment);
                var address = values.Read(new FlagValue(target, url.Name, ByFlag: true), ExporterAddress.Parse);
                TlsOptions? tls = null;
                try
                {
                    var (ca, cert) = (values.Parse.GetValue(authority), values.Parse.GetValue(certificate));
                    tls = TlsOptions.Load(new(ca, cert, values.Parse.GetValue(key), null, false));
                }
                catch (InvalidDataException e)
                {
                    values.Errors.Add($"--tls.ca-file, --tls.cert-file or --tls.key-file: {e.Message}");
                }
                return async ct =>
                {
                    var (ready, message) = await CheckAsync(address! with { Tls = tls }, ct);
                    if (json)
                    {
                        session.Out.Write(CommandJson.Format(new HealthDocument($"{address.Url}", ready, message)));
                    }
                    else
                    {
                        (ready ? session.Out : session.Error).WriteLine(message);
                    }
                    return ready ? ExitCodes.Done : ExitCodes.Failed;
                };
            }
        );
    }

    /// <summary>Derives the exporter's URL from its arguments and environment. A container image's HEALTHCHECK cannot
    /// know which flags the exporter was started with.</summary>
    public static string FindUrl(IReadOnlyList<string> arguments, IReadOnlyDictionary<string, string> environment)
    {
        var listen = Find("--web.listen-address")?.Split(',')[0] ?? "";
        if (listen.StartsWith("unix:", StringComparison.Ordinal))
        {
            return listen;
        }
        listen = listen.Contains(':', StringComparison.Ordinal) ? listen : ":19998";
        var colon = listen.LastIndexOf(':');
        var host = listen[..colon] is "" or "0.0.0.0" or "[::]" ? "127.0.0.1" : listen[..colon];
        var prefix = Find("--web.route-prefix") ?? WebUrl.Parse(Find("--web.external-url") ?? "")?.AbsolutePath;
        var hasTls =
            Find("--web.config.file") is { } file
            && WebConfigReader.Load(file, TimeProvider.System).Config?.Tls != null;
        return $"http{(hasTls ? "s" : "")}://{host}{listen[colon..]}{prefix?.TrimEnd('/')}";

        string? Find(string flag) =>
            arguments.FirstOrDefault(arg => arg.StartsWith($"{flag}=", StringComparison.Ordinal))?[(flag.Length + 1)..]
            ?? arguments.SkipWhile(arg => arg != flag).Skip(1).FirstOrDefault()
            ?? (environment.GetValueOrDefault(EnvironmentNames.GetName(flag)) is { Length: > 0 } value ? value : null);
    }

    /// <summary>Returns the command line of PID 1 if that process is an exporter, as in a container; otherwise
    /// empty.</summary>
    private static string[] ReadArguments()
    {
        try
        {
            var arguments = File.ReadAllText("/proc/1/cmdline").Split('\0', StringSplitOptions.RemoveEmptyEntries);
            return arguments is [var program, ..] && program.EndsWith("clustermgr-exporter", StringComparison.Ordinal)
                ? arguments
                : [];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return []; // not Linux, or another user's process
        }
    }

    private static async Task<(bool Ready, string Said)> CheckAsync(ExporterAddress address, CancellationToken ct)
    {
        using var http = address.Connect(RequestTimeout, MaxBytes);
        try
        {
            using var answer = await http.GetAsync("-/ready", ct);
            if (answer.StatusCode == HttpStatusCode.OK)
            {
                return (true, "ready");
            }
            var message = TextSanitizer.Clean((await answer.Content.ReadAsStringAsync(ct)).Trim());
            return (
                false,
                answer.StatusCode == HttpStatusCode.Unauthorized
                    ? "unknown: the exporter requires a password; serve with --web.health-without-auth"
                    : $"not ready: {(int)answer.StatusCode} {message}"
            );
        }
        catch (Exception e) when (address.DescribeFailure(e, RequestTimeout, "--tls.ca-file") is { } reason)
        {
            return (false, $"no answer from {address.Url}: {reason}");
        }
    }
}
