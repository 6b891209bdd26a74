using Clustermgr.Admin;

namespace ClustermgrExporter.Commands;

/// <summary>Parses a command's flags and returns its action, which runs only if no error was added to the
/// values.</summary>
internal delegate CommandAction CommandReader(FlagValues values, AdminSession session);

/// <summary>Runs a command and returns one of the <see cref="ExitCodes"/>.</summary>
internal delegate Task<int> CommandAction(CancellationToken ct);

internal sealed class CliCommand : Command
{
    /// <param name="description">A summary sentence, then details, exit codes and an example.</param>
    public CliCommand(string name, string description, IReadOnlyList<Symbol> symbols, CommandReader read)
        : base(name, description) => Define(this, symbols, read);

    /// <summary>Adds flags and an action to a command.</summary>
    /// <param name="reloads">True if the command reloads on SIGHUP; otherwise SIGHUP terminates it.</param>
    public static void Define(Command command, IReadOnlyList<Symbol> symbols, CommandReader read, bool reloads = false)
    {
        foreach (var argument in symbols.OfType<Argument>())
        {
            command.Add(argument);
        }
        foreach (var option in symbols.OfType<Option>())
        {
            command.Add(option);
        }
        foreach (var text in symbols.OfType<Option<string>>())
        {
            // If a flag is repeated, the last value wins, so that users can override the flags of a shell alias. Write
            // commands reject conflicting values instead.
            text.Arity = text.Arity.MinimumNumberOfValues == 0 ? ArgumentArity.ZeroOrMore : ArgumentArity.OneOrMore;
            text.CustomParser = result => result.Tokens is [.., var last] ? last.Value : null;
        }
        command.SetAction(
            async (parse, ct) =>
            {
                var program = (ProgramCommand)parse.RootCommandResult.Command;
                if (program.Hangups is { } hangups)
                {
                    if (!reloads)
                    {
                        hangups.RestoreDefault();
                    }
                    // Yield early: until the action returns its task, Ctrl-C and SIGTERM kill the process at once.
                    await Task.Yield();
                }
                var session = program.CreateSession();
                var values = new FlagValues(parse, session.Environment, session.MachineName);
                var run = read(values, session);
                foreach (var warning in values.Warnings)
                {
                    session.WriteError($"warning: {warning}");
                }
                if (values.Errors.Count == 0)
                {
                    return await run(ct);
                }
                session.Fail(values.Errors);
                return values.UsageCode;
            }
        );
    }

    public static CliCommand Print(
        string name,
        string description,
        Func<FlagValues, string> format,
        params Symbol[] symbols
    ) => new(name, description, symbols, (values, session) =>
        {
            var text = format(values);
            return _ =>
            {
                session.Out.Write(text);
                return Task.FromResult(ExitCodes.Done);
            };
        });
}
