using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Html;

/// <summary>A small SVG time series plot. An unknown value leaves a gap in the line.</summary>
/// <param name="samples">The samples, oldest first. The last sample is from the latest poll.</param>
internal sealed class Plot(Message title, ImmutableArray<Sample> samples, params PlotLine[] lines)
{
    private const double Width = 1000,
        Height = 100;

    private static readonly TimeSpan MinSpan = TimeSpan.FromMinutes(10);

    /// <summary>Samples further apart than this are not connected by a line.</summary>
    private static readonly TimeSpan MaxJoinedGap = TimeSpan.FromSeconds(150);

    public required Func<double, string> Format { get; init; }

    public bool FromZero { get; init; }

    public bool IsStepLine { get; init; }

    public Markup Render()
    {
        var values = lines.SelectMany(GetValues).ToList();
        return new PlotTemplate
        {
            Title = title,
            Latest = [.. lines.Select(line => (line, FormatLatest(line)))],
            Frame = values.Count == 0 ? null : Frame(values),
        };
    }

    private Markup Frame(List<double> values)
    {
        var min = FromZero ? 0 : values.Min();
        var max = values.Max();
        var to = samples[^1].At;
        var from = samples[0].At;
        from = to - from < MinSpan ? to - MinSpan : from;
        var place =
            max > min ? "values"
            : FromZero ? "values low"
            : "values flat";
        var span = FormatSpan(TimeSpan.FromSeconds(Math.Round((to - from).TotalSeconds)));
        var description = $"{title} over the last {span}: {string.Join("; ", lines.Select(Describe))}";
        return new PlotFrameTemplate
        {
            AxisClass = place,
            Axis = max > min ? [Format(max), Format(min)] : [Format(max)],
            Description = description,
            Lines = lines.Select(line => Line(line, Place)),
            Span = span,
        };

        (string X, string Y) Place(DateTimeOffset at, double value)
        {
            // Draw a constant value in the middle, or at the bottom if the axis starts at zero.
            var y =
                max > min ? Height - ((value - min) / (max - min) * Height)
                : FromZero ? Height
                : Height / 2;
            return (Round((at - from) / (to - from) * Width), Round(y));
        }
    }

    private static string Round(double place) => place.ToString("0.#", CultureInfo.InvariantCulture);

    private static Message FormatSpan(TimeSpan span) =>
        span.TotalHours < 1 ? UiMessages.Minutes(span.Minutes)
        : span.Minutes > 0 ? UiMessages.HoursAndMinutes(span.Hours, span.Minutes)
        : UiMessages.Hours(span.Hours);

    private IEnumerable<double> GetValues(PlotLine line) => samples.Select(line.Value).OfType<double>();

    private Message FormatLatest(PlotLine line) =>
        line.Value(samples[^1]) is { } known ? Message.Verbatim(Format(known)) : UiMessages.NotKnown;

    private string Describe(PlotLine line)
    {
        var seen = GetValues(line).ToList();
        return seen.Count == 0
            ? $"{line.Name} not known"
            : $"{line.Name} between {Format(seen.Min())} and {Format(seen.Max())}, now {FormatLatest(line)}";
    }

    /// <summary>Draws a line, with a dot at the start of each segment so that isolated samples are visible.</summary>
    private (string Class, string Path, string Dots) Line(
        PlotLine line,
        Func<DateTimeOffset, double, (string X, string Y)> place
    )
    {
        var path = new StringBuilder();
        var dots = new StringBuilder();
        DateTimeOffset? before = null;
        foreach (var sample in samples)
        {
            var (at, value) = (sample.At, line.Value(sample));
            if (value is { } known)
            {
                var (x, y) = place(at, known);
                if (before is { } last && at - last <= MaxJoinedGap)
                {
                    path.Append(IsStepLine ? $"H{x}V{y}" : $"L{x} {y}");
                }
                else
                {
                    path.Append(CultureInfo.InvariantCulture, $"M{x} {y}");
                    dots.Append(CultureInfo.InvariantCulture, $"M{x} {y}h0");
                }
            }
            before = value is null ? null : at;
        }
        return (line.Class, path.ToString(), dots.ToString());
    }
}
