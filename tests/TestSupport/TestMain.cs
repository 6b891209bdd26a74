using Microsoft.Testing.Platform.Builder;
using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace ClustermgrExporter.Tests.Support;

/// <summary>xunit's entry point, with a default filter for dotnet test. In the project file, that filter would conflict
/// with a --filter of the user.</summary>
internal static class TestMain
{
    public static Task<int> RunAsync(
        string[] args,
        string[] defaultFilter,
        Action<ITestApplicationBuilder, string[]> extend
    )
    {
        var isFiltered = args.Any(arg => arg.StartsWith("--filter", StringComparison.Ordinal));
        return args.Contains("--server")
            ? TestPlatformTestFramework.RunAsync(isFiltered ? args : [.. args, .. defaultFilter], extend)
            : ConsoleRunner.Run(args);
    }
}
