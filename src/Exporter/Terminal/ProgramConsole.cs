using Microsoft.Win32.SafeHandles;

namespace ClustermgrExporter.Terminal;

/// <summary>Wraps the standard streams, so that commands do not use System.Console directly.</summary>
internal static class ProgramConsole
{
    public static TextWriter Out => Console.Out;

    public static TextWriter Error => Console.Error;

    public static bool IsErrorOnTerminal => !Console.IsErrorRedirected;

    /// <summary>Prints to stdout. A write failure is logged as a warning and does not stop the program.</summary>
    public static void Write(string text, ILogger log)
    {
        try
        {
            Out.Write(text);
        }
        catch (OutputLostException e)
        {
            log.Warning("cannot write to stdout, so its output is lost: {Reason:l}", e.Message);
        }
    }

    /// <summary>Prompts the user and reads one line; null if stdin is not a terminal.</summary>
    public static Func<string, CancellationToken, Task<string?>>? Ask => Console.IsInputRedirected ? null : AskAsync;

    /// <summary>Opens stdin for asynchronous reads. Console.In would block the thread, and delay signals until a line
    /// is typed. A terminal is read directly, so that it edits the line: without terminfo, Console cannot erase a
    /// character on the screen.</summary>
    public static StreamReader OpenIn() =>
        new(
            Console.IsInputRedirected || OperatingSystem.IsWindows()
                ? Console.OpenStandardInput()
                : new FileStream(new SafeFileHandle(0, ownsHandle: false), FileAccess.Read, bufferSize: 0),
            Console.InputEncoding
        );

    public static (int Columns, int Lines)? Size()
    {
        if (Console.IsOutputRedirected)
        {
            return null;
        }
        try
        {
            // A terminal of unknown size reports 0.
            return (
                Console.WindowWidth is var columns and > 0 ? columns : 80,
                Console.WindowHeight is var lines and > 0 ? lines : 24
            );
        }
        catch (IOException)
        {
            return (80, 24);
        }
    }

    private static async Task<string?> AskAsync(string question, CancellationToken ct)
    {
        Console.Error.Write(question);
        // A read from stdin cannot be cancelled, so on cancellation it is abandoned.
        var input = OpenIn();
        return await input.ReadLineAsync(ct).AsTask().WaitAsync(ct);
    }
}
