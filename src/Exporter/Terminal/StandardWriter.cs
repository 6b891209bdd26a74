using Microsoft.Win32.SafeHandles;

namespace ClustermgrExporter.Terminal;

/// <param name="reason">The system's message.</param>
internal sealed class OutputLostException(string reason) : IOException(reason)
{
    /// <summary>True when nothing takes the output; false when something did not take all of it.</summary>
    public bool IsClosed { get; init; }

    /// <summary>What happened and what to do, in one line.</summary>
    public string Hint =>
        $"cannot write to stdout: {Message}{(IsClosed ? "; redirect it, for example with > FILE or | less" : "")}";
}

/// <summary>
/// stdout or stderr, opened at the first write. Either may be closed, or its disk full: a failure of stdout throws
/// <see cref="OutputLostException"/>; a failure of stderr is ignored.
/// </summary>
/// <param name="isRedirected">True for a file or a pipe, false for a terminal.</param>
/// <param name="silent">True to drop what cannot be written.</param>
internal sealed class StandardWriter(Func<Stream> open, bool isRedirected, bool silent) : TextWriter
{
    private static readonly List<SafeFileHandle> ReservedHandles = [];

    private StreamWriter? _writer;

    /// <summary>What other programs read is UTF-8 without a byte order mark; a terminal has the locale's.</summary>
    public override Encoding Encoding { get; } =
        isRedirected || Console.OutputEncoding is UTF8Encoding ? new UTF8Encoding(false) : Console.OutputEncoding;

    /// <summary>Replaces the console's own writers, at the first line of the program.</summary>
    public static void Install()
    {
        ReserveStandardDescriptors();
        Console.SetOut(
            Synchronized(new StandardWriter(Console.OpenStandardOutput, Console.IsOutputRedirected, silent: false))
        );
        Console.SetError(
            Synchronized(new StandardWriter(Console.OpenStandardError, Console.IsErrorRedirected, silent: true))
        );
    }

    public override void Write(char value) => Try(writer => writer.Write(value));

    public override void Write(string? value) => Try(writer => writer.Write(value));

    public override void Write(char[] buffer, int index, int count) =>
        Try(writer => writer.Write(buffer, index, count));

    public override void WriteLine(string? value) => Try(writer => writer.WriteLine(value));

    public override void Flush() => Try(writer => writer.Flush());

    /// <summary>
    /// If one of the three was closed, the next file or pipe that is opened would get its number, and output would go
    /// there, such as into the pipe of the runtime's signals. Opens /dev/null, which takes no write, in its place.
    /// </summary>
    private static void ReserveStandardDescriptors()
    {
        const FileShare Share = FileShare.ReadWrite | FileShare.Delete;
        while (
            !OperatingSystem.IsWindows()
            && File.OpenHandle("/dev/null", FileMode.Open, FileAccess.Read, Share) is var place
        )
        {
            if (place.DangerousGetHandle() > 2)
            {
                place.Dispose();
                return;
            }
            ReservedHandles.Add(place);
        }
    }

    private void Try(Action<StreamWriter> write)
    {
        try
        {
            write(_writer ??= new StreamWriter(open(), Encoding, leaveOpen: true) { AutoFlush = true });
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            // What is left in the buffer would fail once more at the end.
            _writer = null;
            if (!silent)
            {
                throw e is UnauthorizedAccessException
                    ? new OutputLostException("it is closed") { IsClosed = true }
                    : new OutputLostException(e.Message);
            }
        }
    }
}
