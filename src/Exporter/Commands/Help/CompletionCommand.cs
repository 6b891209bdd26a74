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
            CreateLine(),
        };

    private static CliCommand CreateScript(string shell, string use, string script) =>
        CliCommand.Print(shell, $"Print the completion script for {shell}. Example: {use}", _ => script);

    private static CliCommand CreateLine()
    {
        var typed = new Argument<string[]>("WORDS") { Arity = ArgumentArity.ZeroOrMore };
        return new CliCommand(
            "line",
            "Candidates for the last word of a command line, for completion scripts. Example: completion line -- task en",
            [typed],
            (values, session) =>
                async ct =>
                {
                    var root = values.Parse.RootCommandResult.Command;
                    foreach (
                        var line in await CompletionLine.CompleteAsync(
                            root,
                            values.Parse.GetValue(typed) ?? [],
                            session,
                            ct
                        )
                    )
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
