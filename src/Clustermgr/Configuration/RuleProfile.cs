using Clustermgr.Formatting;

namespace Clustermgr.Configuration;

/// <summary>Which set of built-in alerts a site uses.</summary>
public sealed class RuleProfile
{
    /// <summary>The command for messages that do not know the site's configuration file.</summary>
    public const string PrintCommand = "clustermgr-exporter rules --config.file=CONFIG";

    public static readonly RuleProfile Classic = new("classic", "clustermgr.rules.yaml", "page", "ticket");

    public static readonly RuleProfile Compact = new("compact", "clustermgr-compact.rules.yaml", "critical", "warning");

    /// <summary>Nothing names a profile. The exporter uses the classic rules, and Prometheus may have either.</summary>
    public static readonly RuleProfile Unnamed = new(Classic);

    /// <summary>Only a rules file selects the compact rules. Each ticket then keeps its own alert name.</summary>
    public static readonly RuleProfile CompactFile = new(Compact);

    private RuleProfile(string name, string file, string pageSeverity, string ticketSeverity) =>
        (Name, File, PageSeverity, TicketSeverity, Shipped) = (name, file, pageSeverity, ticketSeverity, this);

    private RuleProfile(RuleProfile shipped)
        : this(shipped.Name, shipped.File, shipped.PageSeverity, shipped.TicketSeverity) => Shipped = shipped;

    public string Name { get; }

    /// <summary>The name of the built-in rules file.</summary>
    public string File { get; }

    public string PageSeverity { get; }

    public string TicketSeverity { get; }

    /// <summary>The profile whose rules apply: <see cref="Classic"/> or <see cref="Compact"/>.</summary>
    public RuleProfile Shipped { get; }

    public static RuleProfile? Parse(string name, out string error)
    {
        var profile = Array.Find([Classic, Compact], known => known.Name == name);
        error = profile is null ? $"is {Quoted.From(name)}; write compact or classic" : "";
        return profile;
    }

    /// <summary>Tells the profile from the names of a site's alerts; null if none of them shows it.</summary>
    public static RuleProfile? Recognize(IReadOnlyCollection<string> alerts) =>
        alerts.Any(name => name is "ClustermgrQuorumLost" or "ClustermgrNoLeader" or "ClustermgrMemberDown") ? Classic
        : alerts.Any(name => name is "ClustermgrQuorumDown" or "ClustermgrMemberFault" or "ClustermgrTicket") ? Compact
        : null;

    /// <summary>Returns the command that writes a site's rules again.</summary>
    /// <param name="configFile">Null if flags configure the exporter.</param>
    public string GetPrintCommand(string? configFile, string output = "RULES_FILE")
    {
        var source =
            configFile is not null ? $" --config.file={ShellText.Quote(configFile)}"
            : this == Unnamed ? ""
            : $" --profile={Name}";
        return $"clustermgr-exporter rules{source} --output={ShellText.Quote(output)}";
    }
}
