using ClustermgrExporter.Exposition.Families;

namespace ClustermgrExporter.Alerting;

/// <summary>Whether an alert wakes a person now or waits for the morning.</summary>
internal enum Severity
{
    Ticket,
    Page,
}

/// <summary>An alert of a cluster that is pending or firing, with the texts of its rule. The rules alone say what is
/// wrong; see alerts/clustermgr.rules.yaml.</summary>
/// <param name="Name">Without the common prefix: NoLeader, DiskBroken, …</param>
/// <param name="Subject">The member, peer, disk, IDC or switch that it is about; "" for the cluster.</param>
/// <param name="Sentence">What is wrong, with the values.</param>
internal sealed record Alert(string Name, Severity Severity, string Subject, string Sentence)
{
    public static readonly TimeSpan Outlook = TimeSpan.FromHours(1);

    /// <summary>The same in a few words.</summary>
    public string Summary { get; init; } = Sentence;

    /// <summary>Identifies it within a cluster, with its name: the labels of its subject.</summary>
    public string Key { get; init; } = "";

    /// <summary>All of them, as Prometheus has them.</summary>
    public ImmutableSortedDictionary<string, string> Labels { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>The alert's label severity, by which a site routes it: page, critical, …</summary>
    public string SeverityLabel { get; init; } = "";

    /// <summary>The member that it is about; "" for none.</summary>
    public string Member { get; init; } = "";

    /// <inheritdoc cref="Rule.Kind"/>
    public ConditionKind? Kind { get; init; }

    /// <summary>The next step, as a command of this program; "" to look at the cluster.</summary>
    public string Command { get; init; } = "";

    /// <summary>Whether the command changes what is wrong, and does not only show it.</summary>
    public bool HasFix =>
        Command.Contains(" task enable ", StringComparison.Ordinal)
        || Command.Contains(" task disable ", StringComparison.Ordinal);

    /// <summary>Since when its rule holds, as far as this program has polled; by the wall clock.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>Whether its rule held when this program began to look: it may have begun long before.</summary>
    public bool MayBeOlder { get; init; }

    /// <summary>When it begins to fire if its rule goes on holding; null if it is firing, or if only one poll was
    /// made.</summary>
    public DateTimeOffset? FiresAt { get; init; }

    /// <summary>When it began to fire.</summary>
    public DateTimeOffset? FiredAt { get; init; }

    /// <summary>Of its entry in the runbooks.</summary>
    public string Anchor => $"clustermgr{Name.ToLowerInvariant()}";

    /// <summary>The condition whose series has raised this alert. If a rule decides it, or it no longer holds, the
    /// result stands for its kind in the whole cluster.</summary>
    public Condition? FindCondition(ClusterAnalysis analysis) =>
        analysis.Holding.FirstOrDefault(condition => ConditionFamilies.HasLabels(condition, Labels)) ?? Kind?.No;

    /// <summary>Whether it can fire only after <see cref="Outlook"/>: a disk that was repaired may wait days for its
    /// replacement, and the cluster is healthy meanwhile.</summary>
    public bool IsDistant(DateTimeOffset now) => FiresAt - now > Outlook;
}

/// <summary>The result of evaluating the rules for one cluster.</summary>
/// <param name="Alerts">Pages before tickets, each in the order of the rules: a cause stands before its
/// consequences.</param>
/// <param name="Failure">Why some rule could not be evaluated, so that the cluster cannot be judged; "" if all
/// could.</param>
internal sealed record AlertList(ImmutableArray<Alert> Alerts, string Failure)
{
    public static readonly AlertList None = new([], "");

    /// <summary>Whether all was looked at only once: then an alert that waits for days may be due at any
    /// time.</summary>
    public bool IsOneOffCheck { get; init; }
}
