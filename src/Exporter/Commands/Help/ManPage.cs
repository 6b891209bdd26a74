namespace ClustermgrExporter.Commands.Help;

internal static class ManPage
{
    private static readonly (string Code, string Meaning)[] ExitStatuses =
    [
        ("0", "Success. For a write: the effect was seen. For status: healthy."),
        (
            "1",
            "Refused or not sent: nothing has changed. For status: alerts. For serve, demo and simulate: any "
                + "error."
        ),
        ("2", "Unknown: the command line or the file is invalid, or the cluster does not answer. Nothing was sent."),
        ("3", "A write was sent, but no effect was seen."),
    ];

    public static string Generate(ImmutableArray<VerbText> verbs, string version)
    {
        var page = new List<string>();
        page.Add($".TH CLUSTERMGR\\-EXPORTER 1 \"\" \"clustermgr\\-exporter {Escape(version)}\" \"User Commands\"");
        page.Add(".ad l\n.nh"); // no hyphenation: a hyphenated flag cannot be copied and pasted
        page.Add(".SH NAME");
        page.Add("clustermgr\\-exporter \\- metrics, alerts and administration of the CubeFS blobstore clustermgr");
        page.Add(".SH SYNOPSIS");
        page.Add(".B clustermgr\\-exporter\n[\\fICOMMAND\\fR] [\\fIFLAG\\fR...]");
        page.Add(".SH DESCRIPTION");
        Paragraphs(page, verbs[0].Description);
        page.Add(".SH COMMANDS");
        foreach (var verb in verbs.Skip(1).Where(verb => verb.Verbs.Length == 0))
        {
            page.Add($".SS {Escape(verb.Path)}{(verb.Argument is { } argument ? $" {Escape(argument)}" : "")}");
            Paragraphs(page, verb.Description);
            if (verb.AllowedValues.Length > 0)
            {
                page.Add($".PP\n{Escape(verb.Argument!)} is one of: {Escape(string.Join(", ", verb.AllowedValues))}.");
            }
            page.Add($".PP\nFlags: {Escape(string.Join(", ", verb.Flags.Select(flag => flag.Name)))}.");
        }
        page.Add(".SH FLAGS");
        foreach (
            var flags in verbs
                .SelectMany(verb => verb.Flags.Select(flag => (Flag: flag, verb.Path)))
                .GroupBy(entry => (entry.Flag.Name, entry.Flag.Description))
                .OrderBy(group => group.Key.Name, StringComparer.Ordinal)
        )
        {
            var flag = flags.First().Flag;
            var names = flag.Aliases.Prepend(flag.Name).Select(name => $"\\fB{Escape(name)}\\fR");
            var value = flag.Value is null ? "" : $"=\\fI{Escape(flag.Value)}\\fR";
            page.Add($".TP\n{string.Join(", ", names)}{value}");
            page.Add(Escape(flag.Description.ReplaceLineEndings(" ")));
            var paths = flags.Select(entry => entry.Path).Where(path => path.Length > 0).ToList();
            if (paths.Count > 0 && paths.Count < verbs.Length - 1)
            {
                page.Add($"Of {Escape(string.Join(", ", paths))}.");
            }
        }
        page.Add(".SH EXIT STATUS");
        foreach (var (code, meaning) in ExitStatuses)
        {
            page.Add($".TP\n.B {code}\n{Escape(meaning)}");
        }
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
            // Disable line filling for paragraphs that are manually aligned in columns.
            var byHand = paragraph
                .Split('\n')
                .Any(line =>
                    line.Contains("   ", StringComparison.Ordinal)
                    || line.Contains("  clustermgr-", StringComparison.Ordinal)
                );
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

internal static class ManVerb
{
    public static Command Create() =>
        Verb.Print(
            "man",
            "Print the manual page. Example: clustermgr-exporter man | man -l -",
            values => ManPage.Generate(CommandTree.FromParse(values.Parse), BuildVersion.Current.Version)
        );
}
