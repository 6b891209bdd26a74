using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Alerting.Rules;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Formatting;
using ClustermgrExporter.Status.Verdicts;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Commands;

/// <summary>The command runbook, which prints an alert's runbook with a cluster's addresses filled in.</summary>
internal static partial class RunbookCommand
{
    private const string HowToFindATicket = """
        All tickets have the alert name ClustermgrTicket. The label ticket of the alert says which one it is.
        For example, if the alert has ticket=MemberDown, run: clustermgr-exporter runbook MemberDown
        clustermgr-exporter status also lists the tickets by their names.

        """;

    public static Command Create()
    {
        var entries = new Lazy<Dictionary<string, string>>(() => RunbookText.GetEntries(RunbookText.Read(false)));
        var name = Flag.OptionalArgument(
            "ALERT",
            "Name of the alert; without one, all names are printed. Example: QuorumDown"
        );
        name.CompletionSources.Add(_ => entries.Value.Keys.Select(GetName));
        var language = Flag.Word(
            "--lang=LANGUAGE",
            "en, or zh: Chinese, for the alerts that page (default: en).",
            ["en", "zh"]
        );
        var clusters = new ClusterFlags();
        var exporters = new ExporterFlags($"Running exporter that knows a sidecar's peers {ExporterFlags.Default}");
        return new CliCommand(
            "runbook",
            """
            Print what to do about an alert.

            With a cluster, its name and members are filled into the commands.

            Example: clustermgr-exporter runbook QuorumDown --cluster=prod-z0

            Exit code: 0 printed, 2 there is no such alert.
            """,
            [name, language, .. clusters.All, .. exporters.All],
            (values, session) =>
            {
                var isChinese = values.Word(language) == "zh";
                var requested = values.Parse.GetValue(name) ?? "";
                var title = requested.StartsWith(BuiltInRules.Prefix, StringComparison.OrdinalIgnoreCase)
                    ? requested
                    : BuiltInRules.Prefix + requested;
                var isTicket = title.Equals(Ticket.AlertName, StringComparison.OrdinalIgnoreCase);
                if (requested.Length > 0 && !isTicket && !entries.Value.ContainsKey(title))
                {
                    var hint = WordSuggestion.Hint(GetName(title), [.. entries.Value.Keys.Select(GetName)]);
                    values.Errors.Add($"there is no alert {Quoted.From(requested)}{hint}");
                }
                // Only an error of these flags stops the command: a runbook is needed also with a broken file.
                _ = exporters.Read(values, null);
                return async ct =>
                {
                    if (requested.Length == 0)
                    {
                        session.Out.Write(string.Concat(entries.Value.Keys.Select(key => $"{GetName(key)}\n")));
                        return ExitCodes.Done;
                    }
                    if (isTicket)
                    {
                        session.Out.Write(HowToFindATicket);
                        return ExitCodes.Done;
                    }
                    var entry = AddOperations(RunbookText.GetEntries(RunbookText.Read(isChinese))[title]);
                    if (clusters.AreGiven(values))
                    {
                        var loaded = clusters.Load(values);
                        var exporter = new ExporterQuery(exporters.Find(values, loaded.Config, session), session);
                        entry = await FillAsync(entry, loaded, exporter, session, ct);
                    }
                    session.Out.Write(ToPlainText(entry));
                    return ExitCodes.Done;
                };
            }
        );
    }

    private static string GetName(string title) => title[BuiltInRules.Prefix.Length..];

    /// <summary>Appends the sections of the operations guide that the runbook entry links to.</summary>
    private static string AddOperations(string entry) =>
        $"{entry.TrimEnd()}\n"
        + string.Concat(
            RunbookText
                .GetEntries(EmbeddedFile.Read(WebPaths.OperationsFile))
                .Where(section =>
                    entry.Contains($"#{section.Key.ToLowerInvariant().Replace(' ', '-')})", StringComparison.Ordinal)
                )
                .Select(section => $"\n{section.Value.TrimEnd()}\n")
        );

    /// <summary>Fills the cluster's name and member addresses into the commands of a runbook entry.</summary>
    private static async Task<string> FillAsync(
        string entry,
        ConfigResult loaded,
        ExporterQuery exporter,
        AdminSession session,
        CancellationToken ct
    )
    {
        if (
            loaded.Config is not { Clusters: [_] }
            || await ClusterFlags.ResolveAsync(loaded, session, strict: true, ct)
                is not { Clusters: [var cluster] } config
        )
        {
            session.WriteError($"the commands name no cluster: {loaded.Errors.FirstOrDefault() ?? "choose one"}");
            return entry;
        }
        if (cluster.Role is LoneSidecar && await exporter.AskAsync(cluster, ct) is { Members.Length: > 1 } known)
        {
            cluster = cluster with { Members = known.Members, Role = new CentralExporter() };
        }
        using var view = new ClusterView(cluster, config, session);
        var filler = new RunbookFiller(await view.PollAsync(ct), cluster, "");
        return filler.IsPlain ? filler.Fill(entry) : entry;
    }

    private static string ToPlainText(string markdown) =>
        Fence().Replace(Link().Replace(markdown, "$1"), "").Replace("**", "", StringComparison.Ordinal);

    [GeneratedRegex(@"^ *```\w*\n", RegexOptions.Multiline)]
    private static partial Regex Fence();

    [GeneratedRegex(@"\[([^\]]+)\]\([^)]+\)")]
    private static partial Regex Link();
}
