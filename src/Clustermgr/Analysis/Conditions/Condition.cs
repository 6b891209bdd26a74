namespace Clustermgr.Analysis.Conditions;

/// <summary>A possible problem of a cluster. The alert of the same name defines its delay and severity.</summary>
public sealed record Condition(ConditionKind Kind, Subject Subject, ConditionState State)
{
    /// <summary>Describes the problem, most important sentence first; empty unless the condition is true. The sentences
    /// become label values, so they must not contain numbers that change with every poll.</summary>
    public ImmutableArray<Sentence> Sentences { get; init; } = [];

    public string Text => string.Join(' ', Sentences);

    public string Title => Sentences is [var first, ..] ? $"{first}".TrimEnd('.') : Kind.Name.Replace('_', ' ');

    public bool Holds => State == ConditionState.Yes;

    public bool IsSameAs(Condition other) => Kind == other.Kind && Subject == other.Subject;

    internal Condition ForMember(string name) => this with { Subject = new(Member: name) };
}
