using Clustermgr.Analysis.Clients;
using Clustermgr.Formatting;
using Clustermgr.Sources.Access;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

/// <summary>The current requests of real clients, for the API, the status page and status.</summary>
internal sealed class RequestsDocument(ClientRequests requests)
{
    public double? WritesPerSecond => requests.GetRate(traffic => traffic.Writes);
    public double? ReadsPerSecond => requests.GetRate(traffic => traffic.Reads);
    public double? FailedWriteShare => requests.GetFailedShare(traffic => traffic.Writes);
    public double? FailedReadShare => requests.GetFailedShare(traffic => traffic.Reads);

    /// <summary>Null unless an access service reports durations.</summary>
    public LatencyDocument? WriteLatency =>
        Recent is { } recent ? new(recent.Writes, requests.Writes.Answer == ClientCan.No) : null;

    public LatencyDocument? ReadLatency =>
        Recent is { } recent ? new(recent.Reads, requests.Reads.Answer == ClientCan.No) : null;

    public IEnumerable<string> Services =>
        requests.Snapshot.Access.All.Where(access => !access.IsCanary).Select(access => access.Name);

    public string Unmeasured => $"{requests.DescribeGap()}";

    private Durations? Recent =>
        field ??= requests.Latency.Total.IsEmpty ? null : requests.Latency.GetRecent(requests.Snapshot.At);

    public Message? DescribeLatency() =>
        Recent is null
            ? null
            : UiMessages.TimesOfLast(
                Message.ForDuration(ClientLatency.DescribePeriod(requests.Snapshot)),
                WriteLatency!.Describe(),
                ReadLatency!.Describe()
            );

    /// <summary>The shares that fail, such as "100% of writes, 0% of reads"; null without requests.</summary>
    public Message? FormatFailures() =>
        (FormatShare(FailedWriteShare), FormatShare(FailedReadShare)) switch
        {
            ({ } writes, { } reads) => Messages.List(UiMessages.OfWrites(writes), UiMessages.OfReads(reads)),
            ({ } writes, null) => UiMessages.OfWrites(writes),
            (null, { } reads) => UiMessages.OfReads(reads),
            _ => null,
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

    private static string? FormatShare(double? share) =>
        share switch
        {
            null => null,
            > 0 and < 0.001 => "<0.1%",
            _ => $"{Format(100 * share)}%",
        };

    private static string Format(double? number) =>
        string.Create(CultureInfo.InvariantCulture, $"{(number < 0.1 ? number : Math.Round(number ?? 0, 1)):0.##}");
}
