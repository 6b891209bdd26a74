namespace ClustermgrExporter.Commands.Help;

internal static class ManPage
{
    private const string ExitStatus = """
        .SH EXIT STATUS
        .TP
        .B 0
        Success. For a write: the effect was seen. For status: healthy.
        .TP
        .B 1
        Refused or not sent: nothing has changed. For status: alerts. For serve, demo and simulate: any error.
        .TP
        .B 2
        Unknown: the command line or the file is invalid, or the cluster does not answer. Nothing was sent.
        .TP
        .B 3
        A write was sent, but no effect was seen.
        """;

    public static string Generate(Command root, string version)
    {
        var subcommands = root.Tree.ToList();
        var page = new List<string>();
        page.Add($".TH CLUSTERMGR\\-EXPORTER 1 \"\" \"clustermgr\\-exporter {Escape(version)}\" \"User Commands\"");
        page.Add(".ad l\n.nh"); // no hyphenation: a hyphenated flag cannot be copied and pasted
        page.Add(".SH NAME");
        page.Add("clustermgr\\-exporter \\- metrics, alerts and administration of the CubeFS blobstore clustermgr");
        page.Add(".SH SYNOPSIS");
        page.Add(".B clustermgr\\-exporter\n[\\fICOMMAND\\fR] [\\fIFLAG\\fR...]");
        page.Add(".SH DESCRIPTION");
        Paragraphs(page, root.Text);
        page.Add(".SH COMMANDS");
        foreach (var subcommand in subcommands.Where(subcommand => !subcommand.Commands.Any()))
        {
            page.Add($".SS {Escape(subcommand.Path)} {subcommand.Argument?.Name}".TrimEnd());
            Paragraphs(page, subcommand.Text);
            if (subcommand.Argument is { } argument && argument.Choices.Any())
            {
                page.Add($".PP\n{argument.Name} is one of: {Escape(string.Join(", ", argument.Choices))}.");
            }
            page.Add($".PP\nFlags: {Escape(string.Join(", ", subcommand.Flags.Select(flag => flag.Name)))}.");
        }
        page.Add(".SH FLAGS");
        foreach (
            var flags in subcommands
                .SelectMany(subcommand => subcommand.Flags.Select(flag => (Flag: flag, subcommand.Path)))
                .GroupBy(entry => (entry.Flag.Name, entry.Flag.Text))
                .OrderBy(group => group.Key.Name, StringComparer.Ordinal)
        )
        {
            var flag = flags.First().Flag;
            var names = flag.ShortNames.Prepend(flag.Name).Select(name => $"\\fB{Escape(name)}\\fR");
            var value = flag.Placeholder is { } placeholder ? $"=\\fI{Escape(placeholder)}\\fR" : "";
            page.Add($".TP\n{string.Join(", ", names)}{value}");
            page.Add(Escape(flag.Text.ReplaceLineEndings(" ")));
            var paths = flags.Select(entry => entry.Path).Where(path => path.Length > 0).ToList();
            if (paths.Count > 0 && paths.Count < subcommands.Count - 1)
            {
                page.Add($"Of {Escape(string.Join(", ", paths))}.");
            }
        }
        page.Add(ExitStatus);
        page.Add(".SH ENVIRONMENT");
        page.Add(
            "Flags can also be set by environment variables, for example \\fB\\-\\-config.file\\fR by "
                + $"{Escape(EnvironmentNames.GetName("--config.file"))}. Flags take precedence. \\fB\\-\\-yes\\fR and "
                + "\\fB\\-\\-force\\fR have no variable."
        );
        return string.Join('\n', page) + "\n";
    }

    private static void Paragraphs(List<string> page, string text)
    {
        foreach (var paragraph in text.Split("\n\n"))
        {
            var byHand = HelpText.IsAligned(paragraph);
            page.Add(byHand ? ".PP\n.nf" : ".PP");
            page.AddRange(paragraph.Split('\n').Select(Escape));
            if (byHand)
            {
                page.Add(".fi");
            }
        }
    }

    /// <summary>Escapes text for roff, which treats a line that starts with a dot or an apostrophe as a
    /// directive.</summary>
    private static string Escape(string text)
    {
        var escaped = text.Replace(@"\", @"\e", StringComparison.Ordinal).Replace("-", @"\-", StringComparison.Ordinal);
        return escaped.StartsWith('.') || escaped.StartsWith('\'') ? $"\\&{escaped}" : escaped;
    }
}
