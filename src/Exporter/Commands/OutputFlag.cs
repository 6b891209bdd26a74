namespace ClustermgrExporter.Commands;

internal static class OutputFlag
{
    /// <param name="text">What the form for people is called. "table" selects it in every command.</param>
    public static WordOption Create(string text = "table")
    {
        var output = Flag.Word(
            "--output=FORMAT",
            $"Output format: {text} or json (default: {text}).",
            [.. new[] { text, "table", "json" }.Distinct()]
        );
        output.Aliases.Add("-o");
        return output;
    }

    extension(WordOption flag)
    {
        public bool Json(FlagValues values) => values.Word(flag) == "json";
    }
}
