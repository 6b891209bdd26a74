namespace ClustermgrExporter.Scenarios;

internal static class EntryPoint
{
    public static Task<int> Main(string[] args) =>
        TestMain.RunAsync(
            args,
            ["--filter-not-trait", "Run=release"],
            SelfRegisteredExtensions.AddSelfRegisteredExtensions
        );
}
