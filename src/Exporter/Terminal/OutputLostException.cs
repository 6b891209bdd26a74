namespace ClustermgrExporter.Terminal;

/// <summary>Thrown when writing to stdout fails, with the operating system's error message.</summary>
internal sealed class OutputLostException(string reason) : IOException(reason)
{
    /// <summary>True if stdout is closed; false for other failures, such as a full disk.</summary>
    public bool IsClosed { get; init; }

    public string Hint =>
        $"cannot write to stdout: {Message}{(IsClosed ? "; redirect it, for example with > FILE or | less" : "")}";
}
