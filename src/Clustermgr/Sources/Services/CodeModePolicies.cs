namespace Clustermgr.Sources.Services;

/// <summary>A cluster's code modes. <paramref name="Enabled"/> is empty while they are unknown.</summary>
public sealed record CodeModePolicies(ImmutableArray<CodeModePolicy> Enabled)
{
    public static readonly CodeModePolicies None = new([]);

    /// <summary>Code modes that may still have volumes but take no new writes. Unknown modes are null.</summary>
    public ImmutableArray<CodeMode?> Disabled { get; init; } = [];

    /// <summary>The code modes that this cluster defines itself. They are read only if it uses one.</summary>
    public ImmutableArray<CodeMode> Own { get; init; } = [];

    public bool HasDisabled => !Disabled.IsEmpty;

    public ImmutableArray<CodeMode?> All => [.. Enabled.Select(policy => policy.Mode), .. Disabled];

    public bool AreAllKnown => All is [_, ..] all && !all.Contains(null);

    /// <summary>The cluster's only code mode; null if it has several, or if the mode is unknown.</summary>
    public CodeMode? Only => All is [var only] ? only : null;

    public ImmutableArray<CodeMode> Known { get; } = [.. Enabled.Select(policy => policy.Mode).OfType<CodeMode>()];

    /// <summary>The enabled code mode with the most units, which clustermgr uses to compute writable space. Null if any
    /// enabled mode is unknown.</summary>
    public CodeMode? Widest { get; } =
        Enabled.Any(policy => policy.Mode is null) ? null : Enabled.MaxBy(policy => policy.Mode!.Units)?.Mode;

    /// <summary>Returns the code mode that clients get for a blob of this size.</summary>
    public CodeMode? Find(long size) =>
        Enabled.FirstOrDefault(policy => size >= policy.MinSize && size <= policy.MaxSize)?.Mode;

    public CodeMode? FindMode(int number) => CodeMode.Find(number) ?? Own.FirstOrDefault(mode => mode.Number == number);
}
