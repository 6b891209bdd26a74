using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace Clustermgr.Admin;

/// <param name="Ask">Prompts the user and returns the typed line, or null at the end of input. The delegate is null if
/// stdin is not a terminal.</param>
public sealed record AdminSession(
    TextWriter Out,
    TextWriter Error,
    Func<string, CancellationToken, Task<string?>>? Ask,
    IReadOnlyDictionary<string, string> Environment
)
{
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Whether <see cref="Error"/> is a terminal, where a progress line can be overwritten.</summary>
    public bool IsTerminal { get; init; }

    public string MachineName { get; init; } = "";

    public required Func<ClusterConfig, HttpMessageHandler> CreateReadTransport { get; init; }

    public required Func<ClusterConfig, HttpMessageHandler> CreateWriteTransport { get; init; }

    /// <summary>The URL of the exporter to query by default; null if there is no default.</summary>
    public Uri? LocalExporter { get; init; }

    /// <summary>Creates the HTTP handler for a running exporter; null for the default handler.</summary>
    public Func<HttpMessageHandler>? CreateExporterTransport { get; init; }

    /// <summary>Prints errors that prevented reading the cluster, and returns the matching exit code.</summary>
    public int Fail(params IEnumerable<string> errors)
    {
        foreach (var error in errors)
        {
            WriteError(error);
        }
        return AdminResult.Undetermined;
    }

    /// <summary>Prints a line to stdout. Control characters are escaped, because the text may come from a
    /// server.</summary>
    /// <exception cref="IOException">stdout cannot be written.</exception>
    public void WriteLine(string line) => Out.WriteLine(Printable.From(line));

    /// <summary>Prints a line to stderr, with control characters escaped.</summary>
    public void WriteError(string line) => Error.WriteLine(Printable.From(line));
}
