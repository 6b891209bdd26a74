namespace ClustermgrExporter.EndToEnd;

internal static class EntryPoint
{
    public static Task<int> Main(string[] args) =>
        TestMain.RunAsync(args, Tier.SelectEndToEnd(), SelfRegisteredExtensions.AddSelfRegisteredExtensions);
}
