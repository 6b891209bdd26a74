namespace Clustermgr.Sources.Services;

/// <summary>An enabled code mode and the range of blob sizes that use it. Mode is null if it is
/// unknown.</summary>
public sealed record CodeModePolicy(CodeMode? Mode, long MinSize, long MaxSize);
