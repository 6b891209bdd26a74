namespace ClustermgrExporter.Commands;

internal static class OutputFlag
{
    public static WordOption Create()
    {
        var output = Flag.Word("--output=FORMAT", "Output format: table or json (default: table).", ["table", "json"]);
        output.Aliases.Add("-o");
        return output;
    }

    extension(WordOption flag)
    {
        public bool Json(FlagValues values) => values.Word(flag) == "json";
    }
}
