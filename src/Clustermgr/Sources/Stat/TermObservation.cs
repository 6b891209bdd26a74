namespace Clustermgr.Sources.Stat;

/// <param name="Since">When the term was first seen. Null if it dates from the first poll, so that startup is not
/// mistaken for an election.</param>
public sealed record TermObservation(ulong Term, DateTimeOffset? Since);
