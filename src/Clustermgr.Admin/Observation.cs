namespace Clustermgr.Admin;

/// <param name="Sentence">A description of the observed state, without a final period.</param>
public sealed record Observation(bool Reached, string Sentence);
