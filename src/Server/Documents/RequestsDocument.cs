using Clustermgr.Analysis.Clients;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Documents;

/// <summary>The recent requests of real clients, for the API, the status page and status.</summary>
internal sealed class RequestsDocument(ClientRequests requests)
{
    public double? WritesPerSecond => requests.GetRate(traffic => traffic.Writes).PerSecond;
    public double? ReadsPerSecond => requests.GetRate(traffic => traffic.Reads).PerSecond;
    public double? FailedWriteShare => requests.GetRate(traffic => traffic.Writes).FailedShare;
    public double? FailedReadShare => requests.GetRate(traffic => traffic.Reads).FailedShare;
    public string Unmeasured => $"{requests.DescribeGap()}";

    /// <summary>The share of all requests that fail, such as "2.5%"; null without requests.</summary>
    public string? FormatFailures() =>
        requests.GetRate(traffic => traffic.Writes.Add(traffic.Reads)).FailedShare switch
        {
            null => null,
            > 0 and < 0.001 => "<0.1%",
            var share => $"{Format(100 * share)}%",
        };

    /// <summary>The rates, and what they leave out.</summary>
    public Message Describe()
    {
        var rates = FormatFailures() is null
            ? UiMessages.NoRequests
            : UiMessages.RequestRates(Format(WritesPerSecond), Format(ReadsPerSecond));
        return requests.DescribeGap() is not { } gap ? rates
            : requests.Measured.IsEmpty ? gap
            : Messages.List(rates, gap);
    }

    private static string Format(double? number) =>
        string.Create(CultureInfo.InvariantCulture, $"{(number < 0.1 ? number : Math.Round(number ?? 0, 1)):0.##}");
}
