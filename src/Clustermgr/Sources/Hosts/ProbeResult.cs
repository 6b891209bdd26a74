namespace Clustermgr.Sources.Hosts;

public sealed record ProbeResult(ProbeOutcome Outcome, TimeSpan Took = default)
{
    /// <summary>The disks that the blobnode has loaded; null if the response has no disk list.</summary>
    public IReadOnlyList<LoadedDisk>? Disks { get; init; }

    /// <summary>Whether the blobnode requires a token for /stat that the exporter does not have.</summary>
    public bool IsRejected { get; init; }

    public bool WasLate { get; init; }

    /// <summary>Whether the probe timed out behind the proxy of proxy_url, where a hung process looks like a host that
    /// is off.</summary>
    public bool MayBeHung { get; init; }

    public string? LocalReason { get; init; }
}
