namespace ClustermgrExporter.RuleEngine.PromQl;

/// <summary>Consecutive samples with the same value, from index First to index Last inclusive.</summary>
internal readonly record struct Run(int First, int Last, double Value)
{
    public int Count => Last - First + 1;
}
