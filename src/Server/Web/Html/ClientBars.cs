namespace ClustermgrExporter.Web.Html;

/// <summary>Whether clients could write and read in the last hours: a bar each.</summary>
internal static class ClientBars
{
    private static readonly TimeSpan Span = TimeSpan.FromHours(6);

    /// <param name="samples">Oldest first.</param>
    public static Markup? Render(ImmutableArray<Sample> samples, DateTimeOffset now) =>
        samples.Any(sample => sample.Writes is not null)
            ? Markup.From(
                $"""
                <dl class="clients panel" data-key="clients" aria-label="The last six hours">
                {Row(Messages.RecentWrites, samples, now, sample => sample.Writes)}{(
                    samples.Any(sample => sample.Reads is not null)
                        ? Row(Messages.RecentReads, samples, now, sample => sample.Reads)
                        : null
                )}</dl>
                """
            )
            : null;

    private static Markup Row(
        Message name,
        ImmutableArray<Sample> samples,
        DateTimeOffset now,
        Func<Sample, ClientCan?> get
    )
    {
        var begin = now - Span;
        var parts = new List<(double Share, string Class)>();
        var failed = TimeSpan.Zero;
        var from = begin;
        foreach (var sample in samples.Where(sample => sample.At > begin))
        {
            var length = sample.At - from;
            // Nothing is known of the time before the first one.
            var could = sample == samples[0] ? null : get(sample);
            parts.Add((length / Span, GetClass(could)));
            failed += could is ClientCan.No or ClientCan.Sometimes ? length : TimeSpan.Zero;
            from = sample.At;
        }
        var words =
            failed == TimeSpan.Zero ? Messages.NoFailureKnown : Messages.FailedFor(DurationText.FormatRough(failed));
        return Markup.From(
            $"""
            <div><dt>{name}</dt><dd>{Bar.Render(
                "bar",
                [.. parts]
            )}<span class="spoken">{words}</span></dd></div>
            """
        );
    }

    private static string GetClass(ClientCan? could) =>
        could switch
        {
            ClientCan.Yes => "data",
            ClientCan.Sometimes => "warn",
            ClientCan.No => "bad",
            _ => "track",
        };
}
