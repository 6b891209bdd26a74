using Clustermgr.Admin;

namespace ClustermgrExporter.Commands.Help;

internal static class CompletionCommand
{
    public static Command Create() =>
        new("completion", "Print the completion script of a shell.")
        {
            CreateScript("bash", "source <(clustermgr-exporter completion bash)", CompletionScripts.Bash),
            CreateScript("zsh", "source <(clustermgr-exporter completion zsh)", CompletionScripts.Zsh),
            CreateScript("fish", "clustermgr-exporter completion fish | source", CompletionScripts.Fish),
            CreateScript(
                "powershell",
                "clustermgr-exporter completion powershell | Out-String | Invoke-Expression",
                CompletionScripts.PowerShell
            ),
            CreateHidden(
                "line",
                "Candidates for the last word of a command line, for completion scripts. Example: completion line -- task en",
                CompletionLine.CompleteAsync
            ),
            // Kept because the completion scripts of older releases call "completion values".
            CreateHidden(
                "values",
                "The values of a flag, for completion scripts. "
                    + "Example: completion values -- --cluster --config.file=exporter.yaml",
                (_, typed, session, ct) =>
                    CompletionValues.GetAsync(typed.FirstOrDefault(""), [.. typed.Skip(1)], session, ct)
            ),
        };

    private static CliCommand CreateScript(string shell, string use, string script) =>
        CliCommand.Print(shell, $"Print the completion script for {shell}. Example: {use}", _ => script);

    private static CliCommand CreateHidden(
        string name,
        string description,
        Func<Command, string[], AdminSession, CancellationToken, Task<IEnumerable<string>>> list
    )
    {
        var typed = new Argument<string[]>("WORDS") { Arity = ArgumentArity.ZeroOrMore };
        return new CliCommand(
            name,
            description,
            [typed],
            (values, session) =>
                async ct =>
                {
                    var root = values.Parse.RootCommandResult.Command;
                    foreach (var line in await list(root, values.Parse.GetValue(typed) ?? [], session, ct))
                    {
                        session.Out.WriteLine(line);
                    }
                    return ExitCodes.Done;
                }
        )
        {
            Hidden = true,
        };
    }
}
