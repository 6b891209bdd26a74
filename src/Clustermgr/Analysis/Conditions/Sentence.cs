using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Conditions;

/// <summary>An English sentence about a condition.</summary>
/// <param name="Fact">The same fact in the words of a cause. An alert with that cause leaves the sentence out.</param>
public sealed record Sentence(string Text, Message? Fact = null)
{
    public static implicit operator Sentence(string text) => new(text);

    public static Sentence From(Message fact) => new($"{fact}.", fact);

    public override string ToString() => Text;
}
