namespace ClustermgrExporter.Status.Verdicts;

/// <summary>What the exporter must know of a built-in alert, beyond its rule.</summary>
internal sealed record AlertTraits
{
    private static readonly AlertTraits Usual = new();

    private static readonly Dictionary<string, AlertTraits> ByName = new()
    {
        ["ExporterAbsent"] = new() { NeedsPrometheus = true },
        ["ShardMismatch"] = new() { NeedsPrometheus = true },
        ["LabelClash"] = new() { NeedsPrometheus = true },
        ["NameClash"] = new() { NeedsPrometheus = true },
        ["ScrapeTooSlow"] = new() { NeedsPrometheus = true },
        ["ClusterUnwatched"] = new() { IsAboutExporter = true },
        ["ConfigNotLoaded"] = new() { IsAboutExporter = true },
        ["ExporterImpaired"] = new() { IsAboutExporter = true },
        ["ExporterCertificateExpires"] = new() { IsAboutExporter = true },
        ["RulesOutdated"] = new() { IsAboutExporter = true },
        ["ExporterOutdated"] = new() { IsAboutExporter = true },
        ["RepairOffWithBrokenDisks"] = new() { CommandFixes = true },
        ["TaskSwitchOff"] = new() { CommandFixes = true },
        ["TaskSwitchUnexpected"] = new() { CommandFixes = true },
        ["Outage"] = new() { IsHidden = true },
        ["Watchdog"] = new() { IsHidden = true, IsCompactTicket = false },
        // These two only make up for limits of the classic pages.
        ["AnotherDiskBroken"] = new() { IsCompactTicket = false },
        ["MemberStillDown"] = new() { IsCompactTicket = false },
        // A dead scheduler has a compact page only while a repair waits.
        ["SchedulerLeaderDown"] = new() { IsCompactTicket = true },
    };

    /// <summary>Whether only Prometheus can raise the alert, because it is about scraping the exporters.</summary>
    public bool NeedsPrometheus { get; private init; }

    /// <summary>Whether the alert is evaluated once, on the exporter's own series.</summary>
    public bool IsAboutExporter { get; private init; }

    /// <summary>Whether the suggested command fixes the problem instead of only showing details.</summary>
    public bool CommandFixes { get; private init; }

    /// <summary>Whether only Alertmanager needs the alert, so that no view lists it.</summary>
    public bool IsHidden { get; private init; }

    /// <summary>Null if that follows from the alert's classic severity.</summary>
    private bool? IsCompactTicket { get; init; }

    /// <param name="name">The alert's name without the prefix.</param>
    public static AlertTraits Of(string name) => ByName.GetValueOrDefault(name, Usual);

    /// <summary>Whether the compact rules deliver the alert as ClustermgrTicket.</summary>
    public bool IsDeliveredAsTicket(Severity severity) => IsCompactTicket ?? severity == Severity.Ticket;
}
