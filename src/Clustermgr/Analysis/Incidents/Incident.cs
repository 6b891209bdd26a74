namespace Clustermgr.Analysis.Incidents;

/// <summary>Worst first. The names are those of the label harm.</summary>
public enum Impact
{
    /// <summary>The next unit that is lost takes data with it.</summary>
    DataAtRisk,

    /// <summary>No client can write, or none can read.</summary>
    AllClients,

    SomeClients,

    /// <summary>Clients feel it within minutes.</summary>
    ClientsSoon,

    /// <summary>Nobody yet; the next failure hurts.</summary>
    LessRedundancy,

    None,
}

/// <summary>One thing that is broken, with all that follows from it: what pages, commands and alerts say.</summary>
/// <param name="Cause">As in the series and the API: member_hangs.</param>
/// <param name="Subjects">What is broken: members, IDCs, disks; empty for the whole cluster.</param>
/// <param name="Headline">Impact and cause, in at most <see cref="MaxTitle"/> characters: "No client can write: cm-1
/// hangs".</param>
/// <param name="Remediation">What to do, one after the other.</param>
/// <param name="Never">What would make it worse, after the word never; null for nothing.</param>
/// <param name="FixedWhen">How to see that it is over.</param>
/// <param name="Since">When clients first felt it, or else when it was first seen.</param>
public sealed record Incident(
    string Cause,
    ImmutableArray<string> Subjects,
    Impact Impact,
    Message Headline,
    ImmutableArray<RemediationStep> Remediation,
    Message? Never,
    Message? FixedWhen,
    DateTimeOffset Since
)
{
    public const int MaxTitle = 80;

    /// <summary>The headline in English.</summary>
    public string Title { get; } = $"{Headline}";

    /// <summary>The cause alone: "cm-1 hangs"; "" if the title is a condition's own text.</summary>
    public string What { get; init; } = "";

    /// <inheritdoc cref="Incidents.Cause.IsRecovery"/>
    public bool IsRecovery { get; init; }

    /// <summary>How close volumes are to data loss, as a sentence; null unless it is about hosts or disks.</summary>
    public Message? Risk { get; init; }

    /// <summary>Whether a condition follows from it.</summary>
    public Func<Condition, bool> Explains { get; init; } = _ => false;

    /// <summary>Whether clients feel it, or data may be lost.</summary>
    public bool IsUrgent => Impact <= Impact.ClientsSoon;

    /// <summary>The title after a colon: a word begins in lower case, and EC6P6 stays.</summary>
    public string InSentence => char.IsUpper(Title[1]) ? Title : char.ToLowerInvariant(Title[0]) + Title[1..];

    /// <summary>Title, risk and advice: the first words of every alert about it.</summary>
    public string Lead =>
        string.Join(
            ' ',
            new object?[] { $"{Title}.", Risk }
                .OfType<object>()
                .Concat(Remediation.Where(step => !step.CanWait))
        );

    /// <summary>A sentence of an alert without the words that all of them begin with.</summary>
    public string Shorten(string sentence) =>
        sentence.StartsWith(Lead, StringComparison.Ordinal) ? sentence[Lead.Length..].TrimStart() : sentence;
}
