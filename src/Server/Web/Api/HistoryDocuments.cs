using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Api;

/// <summary>The per-minute samples of the last hours, oldest first.</summary>
internal sealed record HistoryDocument(int StepSeconds, IEnumerable<SampleDocument> Points);

internal sealed class SampleDocument(Sample sample)
{
    public string At => JsonText.FormatTime(sample.At);
    public string? Term => JsonText.FormatId(sample.Term);
    public ulong? LagEntries => sample.LagEntries;
    public long? TotalBytes => sample.TotalBytes;
    public long? WritableBytes => sample.WritableBytes;
}
