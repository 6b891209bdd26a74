namespace ClustermgrExporter.Tests.Configuration;

/// <summary>Checks that each configured secret is sent to the right server.</summary>
public sealed class LoginTests(ConfigFolder folder) : IClassFixture<ConfigFolder>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task AlertmanagerRequestCarriesCustomHeadersAndProxyCredentials()
    {
        var request = "";
        await using var proxy = new RawServer(async connection =>
        {
            request = await connection.RequestAsync() ?? "";
            await connection.BodyAsync(request);
            await connection.SendAsync(RawServer.Response(400, $"bad key {ConfigFolder.SecretText}"));
        });
        var config = folder.Parse(
            $$"""
            clusters: [{ name: a, members: [http://10.0.0.1:9998] }]
            alerting:
              alertmanagers:
              - url: http://am.example:9093
                proxy_url: {{proxy.Url}}
                proxy_auth: { username: me, password_file: secret }
                http_headers: { X-Scope-OrgID: { values: [storage] }, X-Key: { files: [secret] } }
            """
        );
        using var client = AlertmanagerClient.Create(
            config.Alerting!.Alertmanagers[0],
            null,
            new(),
            TimeProvider.System
        );

        var delivery = await client.SendAsync([], Ct);

        Assert.Contains("X-Scope-OrgID: storage\r\n", request, StringComparison.Ordinal);
        Assert.Contains($"X-Key: {ConfigFolder.SecretText}\r\n", request, StringComparison.Ordinal);
        Assert.Contains("Proxy-Authorization: Basic ", request, StringComparison.Ordinal);
        Assert.Equal("HTTP 400: bad key (secret)", delivery.Detail);
    }

    [Theory]
    [InlineData("auth", false)]
    [InlineData("scheduler_auth", true)]
    public async Task SchedulerRequestHasATokenOnlyWhenSchedulerAuthIsSet(string key, bool getsToken)
    {
        using var scheduler = new StubServer(403);
        var config = folder
            .Parse(
                $"clusters: [{{ name: a, members: [http://127.0.0.1:1], schedulers: [\"{scheduler.Url}\"], {key}: {{ secret_file: secret }} }}]"
            )
            .Config!;
        using var transport = ClustermgrTransport.Create(null, new());
        var collector = new Clustermgr.Collection.CollectorFactory(new FakeTimeProvider()).CreateCollector(
            config.Clusters[0],
            config,
            transport
        );

        await collector.Schedulers!.CollectAsync(Ct);

        Assert.Equal(getsToken, scheduler.Requests.Last().Headers!.ContainsKey("BLOB-STORE-AUTH-TOKEN"));
        Assert.EndsWith(
            "token; check scheduler_auth",
            collector.State.Snapshot.Scheduler.Detail,
            StringComparison.Ordinal
        );
    }
}
