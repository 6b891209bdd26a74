namespace ClustermgrExporter.Documents;

internal sealed class SwitchDocument(ClusterSnapshot snapshot, SwitchRecord entry)
{
    public string Key => entry.Key;
    public string State => LabelNames.ToLabel(TaskSwitches.GetState(entry.Key, entry.Reading));

    /// <summary>The stored value, verbatim; null if it is unset or was not read.</summary>
    public string? Raw => entry.Reading?.Raw;

    public bool? Expected => entry.Expected;
    public string? ReadAt => JsonText.FormatTime(snapshot.ToWallClock(entry.KnownAt));
}

internal sealed class ServiceDocument(ClusterSnapshot snapshot, ServiceCount count)
{
    public string Service => count.Service;
    public string Idc => count.Idc;
    public long Online => count.Online;
    public long Offline => count.Offline;
    public IEnumerable<string> OfflineHosts => snapshot.Services.GetOfflineHosts(count);
    public IEnumerable<long> OfflineSeconds =>
        snapshot.Services.GetOffline(count).Select(host => (long)(snapshot.At - host.Since).TotalSeconds);
}
