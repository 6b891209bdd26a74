using System.Text.Json.Serialization;
using Clustermgr.Configuration;

namespace Clustermgr.Analysis.Paging;

/// <summary>How long a fault has lasted, up to its delay.</summary>
/// <param name="Away">How long the fault has been interrupted.</param>
public sealed record PageTimer(
    PageKey Key,
    PageTrigger Trigger,
    [property: JsonPropertyName("held")] TimeSpan Age,
    TimeSpan Away
);
