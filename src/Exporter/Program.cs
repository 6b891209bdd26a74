using System.CommandLine.Invocation;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Parsing;
using ClustermgrExporter;
using ClustermgrExporter.Commands;
using ClustermgrExporter.Commands.Admin;
using ClustermgrExporter.Commands.Serve;
using ClustermgrExporter.Commands.Status;
using ClustermgrExporter.Terminal;

StandardWriter.Install(); // must run before any file is opened and takes descriptor 0, 1 or 2
MemoryLimit.Watch(Fail(ExitCodes.Failed));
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
    // After SIGTERM, the server may use all the time that systemd or Kubernetes allows. Other commands get 5 s, because
    // they may be waiting for input.
    var serves = parse.CommandResult.Command is RootCommand or { Name: "serve" };
    return await parse.InvokeAsync(
        new InvocationConfiguration
        {
            Output = ProgramConsole.Out,
            Error = ProgramConsole.Error,
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = TimeSpan.FromSeconds(serves ? 120 : 5),
        }
    );
}
catch (OutputLostException e)
{
    ProgramConsole.Error.WriteLine(e.Hint);
    return Fail(ExitCodes.Undetermined);
}
catch (OpenSslMissingException e)
{
    ProgramConsole.Error.WriteLine(e.Message);
    return Fail(ExitCodes.Failed);
}
catch (OperationCanceledException)
{
    return Fail(ExitCodes.Failed);
}
catch (Exception e) when (Heap.IsExhausted(e))
{
    return Fail(ExitCodes.Failed); // MemoryLimit has named the limit
}
catch (Exception e)
{
    ProgramConsole.Error.WriteLine($"a bug in this program; please report it: {e}");
    return Fail(ExitCodes.Failed);
}

int Fail(int code) => StatusFlags.AreForNagios(args) ? ExitRule.NagiosUnknown : code;
