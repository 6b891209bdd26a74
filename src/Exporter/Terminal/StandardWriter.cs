using Microsoft.Win32.SafeHandles;

namespace ClustermgrExporter.Terminal;

/// <summary>A writer for stdout or stderr that opens the stream on first use and handles a closed stream or a full
/// disk.</summary>
/// <param name="isRedirected">True for a file or a pipe, false for a terminal.</param>
/// <param name="silent">True to ignore write failures (stderr); false to throw
/// <see cref="OutputLostException"/>.</param>
internal sealed class StandardWriter(Func<Stream> open, bool isRedirected, bool silent) : TextWriter
{
    private static readonly List<SafeFileHandle> ReservedHandles = [];

    private StreamWriter? _writer;

    /// <summary>Redirected output is UTF-8 without a byte order mark; a terminal uses the encoding of the
    /// locale.</summary>
    public override Encoding Encoding { get; } =
        isRedirected || Console.OutputEncoding is UTF8Encoding ? new UTF8Encoding(false) : Console.OutputEncoding;

    /// <summary>Replaces Console.Out and Console.Error. Must be the first call of the program.</summary>
    public static void Install()
    {
        ReserveStandardDescriptors();
        InitializeWithoutTerminfo();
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

    /// <summary>Opens /dev/null read-only in place of a closed stdin, stdout or stderr. Otherwise the next file or pipe
    /// that is opened, such as the runtime's signal pipe, would get that descriptor and receive the output.</summary>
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

    /// <summary>At its first write, Console looks up TERM, and switches the keypad of that terminal to application mode
    /// for good. The escape sequence would also precede JSON.</summary>
    private static void InitializeWithoutTerminfo()
    {
        var terminal = Environment.GetEnvironmentVariable("TERM");
        Environment.SetEnvironmentVariable("TERM", null);
        using (var error = Console.OpenStandardError())
        {
            error.Write([]);
        }
        Environment.SetEnvironmentVariable("TERM", terminal);
    }

    private void Try(Action<StreamWriter> write)
    {
        try
        {
            write(_writer ??= new StreamWriter(open(), Encoding, leaveOpen: true) { AutoFlush = true });
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ObjectDisposedException)
        {
            // Discard the writer: flushing its buffer would fail again at exit.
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
