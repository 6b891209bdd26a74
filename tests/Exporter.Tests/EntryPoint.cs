namespace ClustermgrExporter.Tests;

internal static class EntryPoint
{
    public static Task<int> Main(string[] args) =>
        TestMain.RunAsync(args, Tier.SelectInProcess(), SelfRegisteredExtensions.AddSelfRegisteredExtensions);
}
