using ClustermgrExporter.Alerting.Rules.Editing;

namespace ClustermgrExporter.Scenarios.Alerts;

public sealed class CertificateRuleTests
{
    private const int Day = 86400;

    [Theory]
    [InlineData(14, 1, 0.2)]
    [InlineData(14, 365, 14)]
    [InlineData(14, null, 14)]
    [InlineData(30, 90, 30)]
    [InlineData(30, 70, 30)]
    [InlineData(30, 69, 13.8)]
    [InlineData(2, 30, 2)]
    public void OnlyALifetimeUnder70DaysShortensTheWarning(int setting, int? lifetime, double daysAhead)
    {
        var tickets = Load(AlertFiles.Tickets, setting);
        var rules = Load(AlertFiles.Rules, setting);
        (AlertRules Rules, string Alert, string Owner, string Labels)[] certificates =
        [
            (tickets, "CertificateExpires", "member", """{cluster="a",member="m"}"""),
            (tickets, "CertificateExpires", "canary", """{cluster="a",host="h"}"""),
            (rules, "ExporterCertificateExpires", "exporter", """{instance="e"}"""),
            (rules, "ExporterCertificateExpires", "exporter_client", """{instance="e",file="f"}"""),
        ];

        Assert.All(certificates, own =>
        {
            // The certificate becomes due between minutes 4 and 5, and the ticket waits ten minutes.
            var samples = Describe(own.Owner, own.Labels, (int)(daysAhead * Day) + 270, lifetime);
            Assert.Equal([15], GetFiringMinutes(own.Rules, own.Alert, samples));
        });
    }

    [Fact]
    public void FreshCertificateSeenByOneExporterDoesNotHideADueOneSeenByAnother()
    {
        KeyValuePair<string, string>[] samples =
        [
            .. Describe("member", """{cluster="a",member="m",instance="1"}""", Day, lifetime: 1),
            .. Describe("member", """{cluster="a",member="m",instance="2"}""", 5 * Day, lifetime: 365),
        ];

        Assert.Equal([10], GetFiringMinutes(Matrix.Tickets, "CertificateExpires", samples));
    }

    private static AlertRules Load(string path, int days)
    {
        var file = RuleFile.Parse(AlertFiles.Text(path));
        var threshold = RuleThresholds.All.Single(threshold => threshold.Alert == "CertificateExpires");
        file.Change(block =>
            block.Alert?.EndsWith(threshold.Alert, StringComparison.Ordinal) is true
                ? block.WithThreshold(threshold, $"{days}")
                : block
        );
        return AlertRules.Parse(file.ToString(), path);
    }

    private static KeyValuePair<string, string>[] Describe(string owner, string labels, int expiry, int? lifetime)
    {
        var prefix = $"clustermgr_{owner}_certificate";
        var expires = KeyValuePair.Create($"{prefix}_expiry_timestamp_seconds{labels}", $"{expiry}");
        return lifetime is null ? [expires] : [expires, new($"{prefix}_lifetime_seconds{labels}", $"{lifetime * Day}")];
    }

    private static double[] GetFiringMinutes(AlertRules rules, string alert, KeyValuePair<string, string>[] samples)
    {
        var input = new InputSeries(TimeSpan.FromMinutes(1));
        for (var minute = 0; minute <= 16; minute++)
        {
            input.Add(samples);
        }
        return
        [
            .. from firing in input.Evaluate(rules).Firings where firing.Alert == alert select firing.From.TotalMinutes,
        ];
    }
}
