namespace Clustermgr.Analysis.Volumes;

/// <summary>The effect of a removal on the volumes of one code mode.</summary>
/// <param name="Affected">Volumes that have a unit on a removed host or disk.</param>
/// <param name="NothingLeft">Affected volumes that could lose no further unit.</param>
/// <param name="DataLost">Affected volumes whose data would be lost.</param>
/// <param name="WritesStop">Affected volumes that accept writes now and would not any more.</param>
public sealed record CodeModeImpact(string CodeMode, long Affected, long NothingLeft, long DataLost, long WritesStop);
