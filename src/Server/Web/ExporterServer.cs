using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics.Telemetry;
using ClustermgrExporter.Web.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Serilog.Context;

namespace ClustermgrExporter.Web;

/// <summary>The exporter's own HTTP server, with its listeners and their limits.</summary>
internal sealed class ExporterServer(WebApplication running) : IAsyncDisposable
{
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Longer than the usual scrape interval, so that Prometheus can reuse its connection.</summary>
    private static readonly TimeSpan KeepAliveTimeout = TimeSpan.FromSeconds(90);

    /// <summary>Extra connections allowed above the limit while old ones are closing. Any more are refused.</summary>
    private const int MaxClosingConnections = 16;

    /// <summary>Large enough, in bytes, for a URL with a hundred long cluster names.</summary>
    private const int MaxRequestLine = 64 * 1024;

    private static readonly TimeSpan HeadersTimeout = TimeSpan.FromSeconds(5);

    private readonly IServer _server = running.Services.GetRequiredService<IServer>();
    private Task? _stopping;

    public IServiceProvider Services => running.Services;

    public Uri Url => GetUrl(_server);

    public IEnumerable<string> Addresses => GetAddresses(_server);

    /// <summary>The first TCP listen address, with the actual port. A wildcard address is shown as localhost.</summary>
    public static Uri GetUrl(IServer server) => new(GetAddresses(server).FirstOrDefault(IsTcp, "http://localhost"));

    /// <summary>All listen addresses. A Unix socket has the form unix:/path.</summary>
    private static IEnumerable<string> GetAddresses(IServer server) =>
        server
            .Features.Get<IServerAddressesFeature>()!
            .Addresses.Select(address =>
                address
                    .Replace("[::]", "localhost", StringComparison.Ordinal)
                    .Replace("0.0.0.0", "localhost", StringComparison.Ordinal)
                    .Replace("http://unix:", "unix:", StringComparison.Ordinal)
                    .Replace("https://unix:", "unix:", StringComparison.Ordinal)
            );

    private static bool IsTcp(string address) => address.StartsWith("http", StringComparison.Ordinal);

    /// <exception cref="IOException">The address cannot be bound.</exception>
    public static async Task<ExporterServer> StartAsync(
        ServerOptions options,
        Action<IServiceCollection> addServices,
        AuthenticationGate access,
        int maxConnections,
        ILogger log
    )
    {
        // The empty builder ignores appsettings.json in the working directory and ASPNETCORE_ variables.
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddSerilog(log, dispose: false);
        builder.Services.AddSingleton<IHostLifetime, NoSignalLifetime>();
        builder.Services.Configure<HostOptions>(options => options.ShutdownTimeout = ShutdownTimeout);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => Listen(kestrel, options, access, maxConnections));
        if (access.Config.Tls is not null)
        {
            builder.WebHost.UseKestrelHttpsConfiguration();
        }
        addServices(builder.Services.AddRoutingCore());
        var app = builder.Build();
        var server = new ExporterServer(app);
        try
        {
            var (site, telemetry) = (
                app.Services.GetRequiredService<WebEndpoints>(),
                app.Services.GetRequiredService<ExporterTelemetry>()
            );
            telemetry.Certificate = () =>
                access.Config.Tls is { } tls ? CertificateValidity.From(tls.Certificate.TargetCertificate) : null;
            RequestPipeline.Configure(app, site, telemetry, log, access, options.RoutePrefix);
            await site.WarmUpMetricsAsync();
            await app.StartAsync();
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    public ValueTask DisposeAsync() => new(_stopping ??= StopAsync());

    private async Task StopAsync()
    {
        await running.StopAsync();
        await running.DisposeAsync();
    }

    private static void Listen(
        KestrelServerOptions options,
        ServerOptions server,
        AuthenticationGate access,
        int connections
    )
    {
        var limit = new ConnectionLimit(connections);
        options.Limits.MaxConcurrentConnections = connections + MaxClosingConnections;
        options.AddServerHeader = false;
        options.Limits.MaxRequestBodySize = 0; // No endpoint accepts a request body.
        options.Limits.MaxRequestLineSize = MaxRequestLine;
        options.Limits.RequestHeadersTimeout = HeadersTimeout;
        options.Limits.KeepAliveTimeout = KeepAliveTimeout;
        foreach (var listen in server.Listen)
        {
            if (listen.Any)
            {
                options.ListenAnyIP(listen.Port, Secure);
            }
            if (listen.Descriptor is { } passed)
            {
                options.ListenHandle((ulong)passed, Secure);
            }
            if (listen.SocketPath is { } path)
            {
                StaleSocket.Remove(path);
                options.ListenUnixSocket(path, Secure);
            }
            foreach (var endPoint in listen.EndPoints)
            {
                options.Listen(endPoint, Secure);
            }
        }

        void Secure(ListenOptions endPoint)
        {
            endPoint.Use(next => connection => limit.RunAsync(connection, next));
            endPoint.Protocols = HttpProtocols.Http1;
            if (access.Config.Tls is not null)
            {
                // Enable both protocols. Each handshake offers those that the current web configuration allows.
                endPoint.Protocols = HttpProtocols.Http1AndHttp2;
                // Add the client address to the debug log, because ASP.NET Core logs failed handshakes without it.
                endPoint.Use(next =>
                    async connection =>
                    {
                        using var client = LogContext.PushProperty("client", $"{connection.RemoteEndPoint}");
                        await next(connection);
                    }
                );
                endPoint.UseHttps(
                    new TlsHandshakeCallbackOptions
                    {
                        OnConnection = _ => ValueTask.FromResult(TlsHandshake.Options(access.Config)),
                    }
                );
            }
        }
    }
}

/// <summary>Disables the host's signal handling, because the running command handles signals. With the default
/// lifetime, a signal during startup would throw instead of letting the command clean up.</summary>
internal sealed class NoSignalLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
