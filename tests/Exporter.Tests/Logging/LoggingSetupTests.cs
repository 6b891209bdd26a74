using ClustermgrExporter.Logging;
using Microsoft.Extensions.Logging;
using Serilog.Events;
using Serilog.Extensions.Logging;

namespace ClustermgrExporter.Tests.Logging;

/// <summary>These tests do not run in parallel, because they replace the console to which other tests write.</summary>
[Collection(nameof(LoggingSetupTests))]
[CollectionDefinition(nameof(LoggingSetupTests), DisableParallelization = true)]
public sealed class LoggingSetupTests
{
    private static string[] LevelsThatShow(LogEventLevel level, string category)
    {
        var output = new StringWriter();
        using (var logger = WrittenLog.Create(level, LogFormat.Logfmt, output))
        using (var factory = new SerilogLoggerFactory(logger, dispose: false)) // ASP.NET Core logs through this
        {
            var log = factory.CreateLogger(category);
            log.LogDebug("d");
            log.LogInformation("i");
            log.LogWarning("w");
            log.LogError("e");
        }

        return
        [
            .. output
                .ToString()
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => LogfmtReader.Read(line).Single(field => field.Key == "level").Value),
        ];
    }

    [Theory]
    [InlineData(LogEventLevel.Debug, "debug info warn error")]
    [InlineData(LogEventLevel.Information, "info warn error")]
    [InlineData(LogEventLevel.Warning, "warn error")]
    [InlineData(LogEventLevel.Error, "error")]
    public void LogLevelAppliesToTheExportersOwnLoggers(LogEventLevel level, string shown) =>
        Assert.Equal(shown, string.Join(' ', LevelsThatShow(level, "ClustermgrExporter.Polling.ClusterPoller")));

    [Theory]
    [InlineData(LogEventLevel.Debug, "warn error")]
    [InlineData(LogEventLevel.Information, "warn error")]
    [InlineData(LogEventLevel.Error, "error")]
    public void FrameworkLogsBelowWarningAreSuppressed(LogEventLevel level, string shown) =>
        Assert.Equal(shown, string.Join(' ', LevelsThatShow(level, "Microsoft.AspNetCore.Server.Kestrel")));

    /// <summary>If this log category is enabled, ASP.NET Core creates a trace for every request.</summary>
    [Fact]
    public void HostingDiagnosticsLogIsDisabled() =>
        Assert.Empty(LevelsThatShow(LogEventLevel.Debug, "Microsoft.AspNetCore.Hosting.Diagnostics"));

    [Fact]
    public void LogIsWrittenAsJsonWhenThatFormatIsSelected()
    {
        var output = new StringWriter();
        using (var logger = WrittenLog.Create(LogEventLevel.Information, LogFormat.Json, output))
        {
            logger.Information("x");
        }
        Assert.StartsWith("{\"ts\":\"", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void LinesGoToStandardErrorAndNoneToStandardOutput()
    {
        var output = Console.Out;
        var error = Console.Error;
        using var heardOutput = new StringWriter();
        using var heardError = new StringWriter();
        try
        {
            Console.SetOut(TextWriter.Synchronized(heardOutput));
            Console.SetError(TextWriter.Synchronized(heardError));
            using var logger = LoggingSetup.Create(LogEventLevel.Debug, LogFormat.Logfmt);
            logger.Debug("to stderr {mark}", "8c1f");
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(error);
        }

        Assert.Contains(
            " level=debug msg=\"to stderr 8c1f\" mark=8c1f\n",
            heardError.ToString(),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("8c1f", heardOutput.ToString(), StringComparison.Ordinal);
    }
}
