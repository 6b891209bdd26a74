namespace Clustermgr.Sources.Services;

/// <summary>A code mode that is enabled, and the sizes for which clients choose it.</summary>
/// <param name="Mode">Null for one that is a site's own.</param>
public sealed record CodeModePolicy(CodeMode? Mode, long MinSize, long MaxSize);

/// <summary>The enabled code modes of a cluster.</summary>
/// <param name="Enabled">Empty while they cannot be told.</param>
public sealed record CodeModePolicies(ImmutableArray<CodeModePolicy> Enabled)
{
    public static readonly CodeModePolicies None = new([]);

    /// <summary>Those with volumes that clients do not write to any more; null for one that is a site's own.</summary>
    public ImmutableArray<CodeMode?> Disabled { get; init; } = [];

    public bool HasDisabled => !Disabled.IsEmpty;

    /// <summary>Those that a volume may have.</summary>
    public ImmutableArray<CodeMode?> All => [.. Enabled.Select(policy => policy.Mode), .. Disabled];

    public bool AreAllKnown => All is [_, ..] all && !all.Contains(null);

    /// <summary>That of every volume; null if there are several.</summary>
    public CodeMode? Only => All is [var only] ? only : null;

    public ImmutableArray<CodeMode> Known => [.. Enabled.Select(policy => policy.Mode).OfType<CodeMode>()];

    /// <summary>The one with the most units, by which clustermgr computes the writable space. Null when it cannot be
    /// told.</summary>
    public CodeMode? Widest =>
        Enabled.Any(policy => policy.Mode is null) ? null : Enabled.MaxBy(policy => policy.Mode!.Units)?.Mode;

    /// <summary>The one that clients choose for a blob.</summary>
    public CodeMode? Find(long size) =>
        Enabled.FirstOrDefault(policy => size >= policy.MinSize && size <= policy.MaxSize)?.Mode;
}
