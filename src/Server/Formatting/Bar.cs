namespace ClustermgrExporter.Formatting;

/// <summary>Renders a horizontal stacked bar as SVG. Only stack values that add up; give any other value its own bar.
/// Screen readers skip the bar, so callers also show the values as text.</summary>
internal static class Bar
{
    private const int Width = 1000;

    /// <param name="className">The CSS class "bar", optionally with modifiers.</param>
    /// <param name="parts">The segments from left to right. Their shares add up to at most 1.</param>
    public static Markup Render(string className, params ReadOnlySpan<(double Share, string Class)> parts)
    {
        List<Markup> segments = [RenderSegment("track", 0, 1)];
        var from = 0d;
        foreach (var (share, name) in parts)
        {
            var part = Math.Clamp(share, 0, 1 - from);
            segments.Add(RenderSegment(name, from, part));
            from += part;
        }
        (string, Markup?)[] attributes =
        [
            ("class", className),
            ("viewBox", $"0 0 {Width} 10"),
            ("preserveAspectRatio", "none"),
            ("aria-hidden", "true"),
            ("focusable", "false"),
        ];
        return Tag.Create("svg", attributes, [.. segments]);
    }

    private static Markup RenderSegment(string name, double from, double share) =>
        Tag.Create(
            "rect",
            [("class", name), ("x", Place(from)), ("y", "0"), ("width", Place(share)), ("height", "10")]
        );

    private static string Place(double share) => (share * Width).ToString("0.##", CultureInfo.InvariantCulture);
}
