namespace ClustermgrExporter.EndToEnd.Support;

internal static class AlertNames
{
    private const string Prefix = "Clustermgr";

    public static string Short(string name) =>
        name.StartsWith(Prefix, StringComparison.Ordinal) ? name[Prefix.Length..] : name;

    public static string Long(string name) => Prefix + name;
}
