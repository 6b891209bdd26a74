using Clustermgr.Admin;
using ClustermgrExporter.Commands.Admin;
using ClustermgrExporter.Commands.Alerting;
using ClustermgrExporter.Commands.Demo;
using ClustermgrExporter.Commands.Disks;
using ClustermgrExporter.Commands.Help;
using ClustermgrExporter.Commands.Rehearse;
using ClustermgrExporter.Commands.RulesAndDashboards;
using ClustermgrExporter.Commands.Serve;
using ClustermgrExporter.Commands.Status;

namespace ClustermgrExporter.Commands;

/// <summary>Defines all commands and flags. The parser, help, shell completion and man page are derived from this
/// tree.</summary>
internal static class CommandLine
{
    public const string ByEnvironment = """
        The flags of serve can also be set by environment variables: --web.listen-address by
        CLUSTERMGR_EXPORTER_WEB_LISTEN_ADDRESS. Flags take precedence. In a variable, separate several values by commas.
        """;

    /// <param name="hangups">The SIGHUP handler that lets serve reload; null to leave signals unhandled.</param>
    public static RootCommand Create(Func<AdminSession> createSession, HangupSignals? hangups = null)
    {
        var serve = new Command(
            "serve",
            $"Poll clusters and serve their metrics (the default command).\n\n{ByEnvironment}"
        );
        var root = new ProgramCommand(
            $"""
            Prometheus exporter for the CubeFS blobstore clustermgr.

            Try it without a cluster:  clustermgr-exporter demo
            Set it up:                 clustermgr-exporter init 10.0.0.1:9998
            Run it:                    clustermgr-exporter --config.file=exporter.yaml
            Show what is wrong now:    clustermgr-exporter status --config.file=exporter.yaml
            Change a cluster:          clustermgr-exporter disk | task | member | leader

            {ByEnvironment}
            """,
            createSession,
            hangups
        )
        {
            serve,
            DemoCommand.Create(),
            SimulateCommand.Create(),
            Setup.InitCommand.Create(),
            Setup.DoctorCommand.Create(),
            Setup.TestPageCommand.Create(),
            StatusCommand.Create(),
            HistoryCommand.Create(),
            ReportCommand.Create(),
            RunbookCommand.Create(),
            RehearseCommand.Create(),
            TaskCommand.Create(),
            MemberCommand.Create(),
            DiskCommand.Create(),
            LeaderCommand.Create(),
            HealthcheckCommand.Create(),
            VersionCommand.Create(),
            AlertingCommand.Create(),
            RulesCommand.Create(),
            DashboardsCommand.Create(),
            CompletionCommand.Create(),
            ManCommand.Create(),
        };
        ServeCommand.Define(root, hangups);
        ServeCommand.Define(serve, hangups);
        HelpText.Install(root);
        return root;
    }

    /// <summary>Parses a command line. Flags may appear before or after the command name.</summary>
    public static ParseResult Parse(RootCommand root, IReadOnlyList<string> args) =>
        root.Parse(MoveFlagsBehindCommand(root, args), new ParserConfiguration { ResponseFileTokenReplacer = null });

    private static IReadOnlyList<string> MoveFlagsBehindCommand(RootCommand root, IReadOnlyList<string> args)
    {
        var withValue = ListOptions(root)
            .Where(option => option.Arity.MinimumNumberOfValues > 0)
            .SelectMany(option => option.Aliases.Append(option.Name))
            .ToHashSet(StringComparer.Ordinal);
        Command command = root;
        List<string> flags = [];
        IReadOnlyList<string> arranged = args;
        for (var i = 0; i < args.Count && args[i] != "--"; i++)
        {
            if (args[i].StartsWith('-'))
            {
                flags.Add(args[i]);
                if (withValue.Contains(args[i]) && i + 1 < args.Count)
                {
                    flags.Add(args[++i]);
                }
                continue;
            }
            if (command.Subcommands.FirstOrDefault(subcommand => subcommand.Name == args[i]) is not { } found)
            {
                break;
            }
            command = found;
            arranged = [.. command.Path.Split(' '), .. flags, .. args.Skip(i + 1)];
        }
        return arranged;
    }

    public static IEnumerable<Option> ListOptions(Command command) =>
        command.Options.Concat(command.Subcommands.SelectMany(ListOptions));
}
