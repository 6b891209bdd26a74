using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Switches;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

internal sealed class SwitchDocument(ClusterSnapshot snapshot, SwitchRecord entry)
{
    public string Key => entry.Key;
    public string State => LabelNames.ToLabel(TaskSwitches.GetState(entry.Key, entry.Reading));

    /// <summary>The stored value, verbatim; null if it is unset or was not read.</summary>
    public string? Raw => entry.Reading?.Raw;

    public bool? Expected => entry.Expected;
    public string? ReadAt => JsonText.FormatTime(snapshot.ToWallClock(entry.KnownAt));
}
