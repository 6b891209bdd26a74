using Clustermgr.Client;

namespace ClustermgrExporter.Commands.Help;

internal static class ManCommand
{
    public static Command Create() =>
        CliCommand.Print("man", "Print the manual page. Example: clustermgr-exporter man | man -l -", values =>
            ManPage.Generate(values.Parse.RootCommandResult.Command, BuildVersion.Current.Version)
        );
}
