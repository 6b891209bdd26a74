namespace ClustermgrExporter.Web.Html;

internal readonly partial record struct SortValue(double Number, string Text)
{
    public static SortValue? From(double? number) => number is { } known ? new(known, "") : null;

    public static SortValue? From(string? text) => text is null ? null : new(0, GetKey(text));

    /// <summary>Returns a key that sorts cm-2 before cm-10. CompareOptions.NumericOrdering would need ICU.</summary>
    public static string GetKey(string text) =>
        Digits().Replace(text.ToLowerInvariant(), number => number.Value.PadLeft(20, '0'));

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Digits();
}
