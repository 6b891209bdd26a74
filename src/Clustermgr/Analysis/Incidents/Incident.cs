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

    /// <summary>No client impact until the next failure.</summary>
    LessRedundancy,

    None,
}

/// <summary>One thing that is broken, with all that follows from it: what pages, commands and alerts say.</summary>
/// <param name="Cause">As in the series and the API: member_hangs.</param>
/// <param name="Subjects">What is broken: members, IDCs, disks; empty for the whole cluster.</param>
/// <param name="Headline">Impact and cause, in at most <see cref="MaxTitle"/> characters: "No client can write: cm-1
/// hangs".</param>
/// <param name="Remediation">What to do, one after the other.</param>
/// <param name="Never">What would make it worse, after the words "do not"; null for nothing.</param>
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

    /// <summary>In bytes: what a phone shows, and below any usual label_value_length_limit.</summary>
    public const int MaxDescription = 400;

    /// <summary>The headline in English.</summary>
    public string Title { get; } = $"{Headline}";

    /// <summary>The cause alone: "cm-1 hangs"; null if the title is a condition's own text.</summary>
    public Message? Fault { get; init; }

    /// <summary>The same in English; "" for none.</summary>
    public string What => $"{Fault}";

    /// <inheritdoc cref="Incidents.Cause.IsRecovery"/>
    public bool IsRecovery { get; init; }

    /// <inheritdoc cref="Incidents.Cause.IsProbed"/>
    internal bool IsProbed { get; init; }

    /// <summary>Whether title and impact are those of an earlier round.</summary>
    internal bool IsHeld { get; init; }

    /// <summary>A second fault, whose remediation is included; null for none.</summary>
    internal Message? Also { get; init; }

    /// <summary>How close volumes are to data loss, as a sentence; null unless it is about hosts or disks.</summary>
    public Message? Risk { get; init; }

    /// <summary>Whether a condition follows from it.</summary>
    public Func<Condition, bool> Explains { get; init; } = _ => false;

    /// <summary>Whether clients feel it, or data may be lost.</summary>
    public bool IsUrgent => Impact <= Impact.ClientsSoon;

    /// <summary>The title after a colon: a word begins in lower case, and EC6P6 stays.</summary>
    public string InSentence => char.IsUpper(Title[1]) ? Title : char.ToLowerInvariant(Title[0]) + Title[1..];

    /// <summary>The remediation for people, who read "stop it, start it" as a restart.</summary>
    public IEnumerable<RemediationStep> Instructions =>
        Remediation
            is [
                { Action: RemediationAction.StopMember } stop,
                { Action: RemediationAction.StartMember } start,
                .. var rest,
            ]
        && stop.Targets.All(start.Targets.Contains)
            ?
            [
                start with
                {
                    Targets = stop.Targets,
                    IsRestart = true,
                },
                .. start.Targets.RemoveRange(stop.Targets) is [_, ..] others
                    ? [start with { Targets = others }]
                    : ImmutableArray<RemediationStep>.Empty,
                .. rest,
            ]
            : Remediation;

    /// <summary>The description of an alert about it: title, risk, what to do and what not, then the details that fit
    /// and are new.</summary>
    public string Describe(IEnumerable<Message> details, Message? first = null)
    {
        Message[] never = Never is null ? [] : [Message.Verbatim($"Do not {Never}.")];
        Message?[] lead =
        [
            first,
            Message.Verbatim($"{Title}."),
            Also is null ? Risk : Message.Verbatim($"Also, {Also}."),
            .. Instructions.Where(step => !step.CanWait).Select(step => step.Sentence),
        ];
        var head = Join(lead.OfType<Message>(), MaxDescription - never.Sum(sentence => $" {sentence}".Length));
        return Join([Message.Verbatim(head), .. never, .. details.Where(IsNew)]);

        bool IsNew(Message detail) =>
            $"{detail}".TrimEnd('.') is var text
            && !text.Contains(What, StringComparison.Ordinal)
            && !What.Contains(text.Replace("http://", "", StringComparison.Ordinal), StringComparison.Ordinal);
    }

    /// <summary>Joins as many of the first sentences as fit.</summary>
    public static string Join(IEnumerable<Message> sentences, int maxBytes = MaxDescription)
    {
        var texts = sentences.Select(sentence => $"{sentence}").ToList();
        var bytes = -1;
        return Shorten(
            string.Join(
                ' ',
                texts.TakeWhile(
                    (next, index) => (bytes += 1 + Encoding.UTF8.GetByteCount(next)) <= maxBytes || index == 0
                )
            ),
            maxBytes
        );
    }

    /// <summary>Drops the last words of a text that is too long.</summary>
    public static string Shorten(string text, int maxBytes = MaxDescription)
    {
        while (Encoding.UTF8.GetByteCount(text) > maxBytes)
        {
            text = $"{text[..(text.LastIndexOf(' ') is > 0 and var word ? word : maxBytes / 4)]}…";
        }

        return text;
    }
}
