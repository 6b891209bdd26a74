namespace ClustermgrExporter.Web.Html;

/// <summary>Renders a horizontal stacked bar as SVG. Only stack values that add up; give any other value its own bar.
/// Screen readers skip the bar, so callers also show the values as text.</summary>
internal static class Bar
{
    private const double Width = 1000;

    /// <param name="className">The CSS class "bar", optionally with modifiers.</param>
    /// <param name="parts">The segments from left to right. Their shares add up to at most 1.</param>
    public static Markup Render(string className, params ReadOnlySpan<(double Share, string Class)> parts)
    {
        var segments = new List<(string Class, string X, string Width)>();
        var from = 0d;
        foreach (var (share, name) in parts)
        {
            var part = Math.Clamp(share, 0, 1 - from);
            segments.Add((name, Place(from), Place(part)));
            from += part;
        }
        return new BarTemplate { Class = className, Segments = segments };
    }

    private static string Place(double share) => (share * Width).ToString("0.##", CultureInfo.InvariantCulture);
}
