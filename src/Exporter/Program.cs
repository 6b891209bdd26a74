using System.CommandLine.Invocation;
using Clustermgr.Formatting;
using ClustermgrExporter.Commands;
using ClustermgrExporter.Commands.Admin;
using ClustermgrExporter.Commands.Serve;
using ClustermgrExporter.Commands.Status;
using ClustermgrExporter.Terminal;

StandardWriter.Install(); // must run before any file is opened and takes descriptor 0, 1 or 2
using var hangups = new HangupSignals();
try
{
    if (args is ["help", .. var subcommand])
    {
        args = [.. subcommand, "--help"];
    }
    if (UsageErrors.FindFlagWithoutValue(args) is { } flag)
    {
        ProgramConsole.Error.WriteLine(
            $"nothing follows {Quoted.From(flag)}; write {flag}VALUE, or leave the flag out"
        );
        return Fail(ExitCodes.Usage);
    }
    var root = CommandLine.Create(ConsoleSession.Create, hangups);
    var parse = CommandLine.Parse(root, args);
    if (parse.Action is ParseErrorAction || UsageErrors.FindFlagsTakenAsArgument(parse).Any())
    {
        UsageErrors.Print(parse);
        return Fail(ExitCodes.Usage);
    }
    // On SIGTERM, scrapes in flight finish and polls are cancelled. The whole shutdown is limited to 5 s.
    return await parse.InvokeAsync(
        new InvocationConfiguration
        {
            Output = ProgramConsole.Out,
            Error = ProgramConsole.Error,
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = TimeSpan.FromSeconds(5),
        }
    );
}
catch (OutputLostException e)
{
    ProgramConsole.Error.WriteLine(e.Hint);
    return Fail(ExitCodes.Undetermined);
}
catch (OperationCanceledException)
{
    return Fail(ExitCodes.Failed);
}
catch (Exception e)
{
    ProgramConsole.Error.WriteLine($"a bug in this program; please report it: {e}");
    return Fail(ExitCodes.Failed);
}

int Fail(int code) => StatusFlags.AreForNagios(args) ? ExitRule.NagiosUnknown : code;
