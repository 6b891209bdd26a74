namespace Clustermgr.Analysis.Conditions;

internal sealed record Finding(Subject Subject, params IEnumerable<Sentence> Sentences)
{
    public const int MaxNames = 5;
}
