using Microsoft.Testing.Platform.Builder;
using Xunit.MicrosoftTestingPlatform;
using Xunit.Runner.InProc.SystemConsole;

namespace ClustermgrExporter.Tests.Support;

/// <summary>xunit's entry point. It runs the tests of the current <see cref="Tier"/>, unless the command line names
/// tests.</summary>
internal static class TestMain
{
    public static Task<int> RunAsync(string[] args, TraitFilter tier, Action<ITestApplicationBuilder, string[]> extend)
    {
        var namesTests = args.Any(arg =>
            arg is "-class" or "-method" || arg.StartsWith("--filter", StringComparison.Ordinal)
        );
        if (namesTests)
        {
            tier = new([], []);
        }

        // dotnet test passes --server, and has other flags than the console.
        return args.Contains("--server")
            ? TestPlatformTestFramework.RunAsync(AddFilter("--filter-trait", "--filter-not-trait"), extend)
            : ConsoleRunner.Run(AddFilter("-trait", "-trait-"));

        string[] AddFilter(string only, string except) =>
            [
                .. args,
                .. tier.Only.SelectMany(name => new[] { only, $"{Tier.Name}={name}" }),
                .. tier.Except.SelectMany(name => new[] { except, $"{Tier.Name}={name}" }),
            ];
    }
}
