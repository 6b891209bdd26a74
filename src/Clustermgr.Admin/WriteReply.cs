namespace Clustermgr.Admin;

/// <param name="Sentence">A description of the outcome, without secrets and without a final period.</param>
internal sealed record WriteReply(WriteOutcome Outcome, string Sentence);
