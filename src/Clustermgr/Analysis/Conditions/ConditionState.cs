namespace Clustermgr.Analysis.Conditions;

/// <summary>Whether a condition is true, as seen by one exporter. The rules take the minimum over all exporters, so No
/// overrides Yes, and both override Unknown.</summary>
public enum ConditionState
{
    No = 0,
    Yes = 1,
    Unknown = 2,
}
