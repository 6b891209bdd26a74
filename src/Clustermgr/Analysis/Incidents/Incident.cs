using System.Text.Json.Serialization;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>A root cause with its impact and remediation, as shown in pages, commands and alerts.</summary>
/// <param name="Subjects">The affected members, IDCs or disks; empty for the whole cluster.</param>
/// <param name="Headline">Impact and cause, such as "No client can write: cm-1 is hung".</param>
/// <param name="Never">An action to avoid, phrased to follow "Do not"; null if none.</param>
/// <param name="FixedWhen">How an operator can verify that the incident is over.</param>
/// <param name="Since">When the outage began, or else when the incident was first seen.</param>
[JsonConverter(typeof(NeverSerialized))]
public sealed record Incident(
    Cause Cause,
    ImmutableArray<string> Subjects,
    Impact Impact,
    Message Headline,
    ImmutableArray<RemediationStep> Remediation,
    Message? Never,
    Message? FixedWhen,
    DateTimeOffset Since
)
{
    /// <summary>The length that titles aim for.</summary>
    public const int MaxTitle = 80;

    /// <summary>The limit in bytes. It fits a phone screen, and any usual Prometheus
    /// label_value_length_limit.</summary>
    public const int MaxDescription = 400;

    public string Title { get; } = $"{Headline}";

    /// <summary>The cause without the impact, such as "cm-1 is hung"; null if no root cause was found.</summary>
    public Message? Fault { get; init; }

    /// <summary>When <see cref="Fault"/> began, if clients were failing for another reason long before; otherwise
    /// null.</summary>
    public DateTimeOffset? FaultSince { get; internal init; }

    public bool IsRecovery { get; init; }

    /// <summary>Whether the cluster has mended the fault, and only follow-up work is left.</summary>
    public bool IsOver { get; init; }

    internal bool MayLackQuorum { get; init; }

    internal bool IsProbed { get; init; }

    internal PageKind? Page { get; init; }

    internal bool IsLocal { get; init; }

    /// <summary>Whether this is the cause that failing clients are attributed to.</summary>
    public bool FailsClients { get; internal init; }

    /// <summary>The share of failing writes, or else reads, that this incident is blamed for; null if none is measured.
    /// </summary>
    public int? FailedPercent { get; internal init; }

    /// <summary>The number of members, IDCs and hosts that have the fault.</summary>
    public int Extent => Subjects.Length + Hosts.Length;

    /// <summary>What has the fault: processes, IDs of disks, members or IDCs, or else the cause.</summary>
    public IEnumerable<string> Culprits =>
        !Hosts.IsEmpty ? Hosts.Select(host => host.Url)
        : Cause.IsAboutDisks
            ? Remediation.SelectMany(step => step.Targets).Where(target => target.All(char.IsAsciiDigit))
        : Subjects.DefaultIfEmpty(Cause.Name);

    internal ImmutableArray<HostState> Hosts { get; init; } = [];

    /// <summary>Whether the title and impact were carried over from an earlier round of polls.</summary>
    public bool IsCarriedOver { get; internal init; }

    /// <summary>A second, simultaneous fault; null if none. The remediation has its steps, unless they must wait.
    /// </summary>
    internal Message? Also { get; init; }

    /// <summary>How close volumes are to data loss, after any caveat; null unless hosts or disks have
    /// failed.</summary>
    public Message? Risk { get; init; }

    public Func<Condition, bool> Explains { get; init; } = _ => false;

    /// <summary>For an incident of several disks or hosts, returns that of one of them; otherwise null.</summary>
    internal Func<Subject, Incident?> Narrow { get; init; } = _ => null;

    /// <summary>The incident reduced to one of its hosts, if it can be.</summary>
    public Incident ForHost(string url) => Narrow(new(Host: url)) ?? this;

    /// <summary>Whether clients are affected now or soon, or data is at risk.</summary>
    public bool IsUrgent => Impact <= Impact.ClientsSoon;

    /// <summary>Whether the cause would explain a condition of this kind about the whole cluster.</summary>
    internal bool CanExplain(ConditionKind kind) => Explains(kind.No);

    /// <summary>The title with a lowercase first letter, unless it starts with an acronym such as EC6P6.</summary>
    public string InSentence => char.IsUpper(Title[1]) ? Title : char.ToLowerInvariant(Title[0]) + Title[1..];

    /// <summary>The remediation for display: stopping and then starting a member is merged into one restart.</summary>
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

    /// <summary>Builds an alert description: title, risk, remediation and actions to avoid, followed by as many details
    /// as fit. Details that repeat the title are left out.</summary>
    public string Describe(IEnumerable<Sentence> details) => Describe($"{Title}.", details);

    /// <summary>The description without the title.</summary>
    public string Advise(IEnumerable<Sentence> details) => Describe(null, details).TrimStart();

    private string Describe(string? title, IEnumerable<Sentence> details)
    {
        string[] never = Never is null ? [] : [$"Do not {Never}."];
        string?[] lead =
        [
            title,
            Also is null ? Risk?.ToString() : $"Also, {Also}.",
            .. Instructions.Where(step => !step.CanWait).Select(step => $"{step}"),
            Also is null ? null : Risk?.ToString(),
            // This fallback restores writes, so it gets the room that is left.
            Remediation.FirstOrDefault(step => step.Action == RemediationAction.ChangeCodeMode)?.ToString(),
        ];
        var head = Join([.. lead.OfType<string>()], MaxDescription - never.Sum(sentence => $" {sentence}".Length));
        return Join([head, .. never, .. details.Where(IsNew)]);
    }

    private bool IsNew(Sentence detail) => detail.Fact is not { } fact || Fault?.SaysSameAs(fact) is not true;

    public static string Join(IEnumerable<Sentence> sentences, int maxBytes = MaxDescription)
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

    public static string Shorten(string text, int maxBytes = MaxDescription)
    {
        while (Encoding.UTF8.GetByteCount(text) > maxBytes)
        {
            text = $"{text[..(text.LastIndexOf(' ') is > 0 and var word ? word : maxBytes / 4)]}…";
        }

        return text;
    }
}
