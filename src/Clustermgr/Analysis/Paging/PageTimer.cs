using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>How long a fault has lasted, up to its delay.</summary>
/// <param name="Away">How long the fault has been interrupted.</param>
/// <param name="Idc">The IDC of the fault's condition; empty if it has none.</param>
public sealed record PageTimer(PageKey Key, PageTrigger Trigger, TimeSpan Held, TimeSpan Away, string Idc = "");
