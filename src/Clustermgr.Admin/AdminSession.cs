using Clustermgr.Configuration;

namespace Clustermgr.Admin;

/// <summary>The environment of a verb that acts on a cluster: output, confirmation, variables and
/// connections.</summary>
/// <param name="Out">Receives what is done and its result.</param>
/// <param name="Error">Receives refusals, warnings and errors.</param>
/// <param name="Ask">Asks a question on the terminal and returns the typed line, or null at the end of the input. Null
/// when stdin is not a terminal.</param>
public sealed record AdminSession(
    TextWriter Out,
    TextWriter Error,
    Func<string, CancellationToken, Task<string?>>? Ask,
    IReadOnlyDictionary<string, string> Environment
)
{
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Whether a line on <see cref="Error"/> can be written over.</summary>
    public bool IsTerminal { get; init; }

    public string MachineName { get; init; } = "";

    public required Func<ClusterConfig, HttpMessageHandler> CreateReadTransport { get; init; }

    public required Func<ClusterConfig, HttpMessageHandler> CreateWriteTransport { get; init; }

    /// <summary>URL of the exporter that is asked if none is named; null for none.</summary>
    public Uri? LocalExporter { get; init; }

    /// <summary>Connects to a running exporter; null to connect as its address says.</summary>
    public Func<HttpMessageHandler>? CreateExporterTransport { get; init; }

    /// <summary>Prints why the cluster could not be asked or its answer not be read.</summary>
    /// <returns>The exit code.</returns>
    public int Fail(params IEnumerable<string> errors)
    {
        foreach (var error in errors)
        {
            WriteError(error);
        }
        return AdminResult.CannotTell;
    }

    /// <summary>Prints a line to <see cref="Out"/>. It may contain text from a cluster, so characters that do not print
    /// are escaped.</summary>
    /// <exception cref="IOException">stdout cannot be written.</exception>
    public void WriteLine(string line) => Out.WriteLine(Printable.From(line));

    /// <summary>Prints a refusal, warning or error to <see cref="Error"/>, with characters that do not print
    /// escaped.</summary>
    public void WriteError(string line) => Error.WriteLine(Printable.From(line));
}
