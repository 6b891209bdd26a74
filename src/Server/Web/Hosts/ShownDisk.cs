using Clustermgr.Analysis.Disks;
using Clustermgr.Formatting;
using Clustermgr.Sources.Disks;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Web.Hosts;

/// <summary>A disk in any state, as far as the exporter knows it.</summary>
/// <param name="Record">Null for a disk that clustermgr lists as normal.</param>
/// <param name="Chunks">Null for a disk that has left service.</param>
internal sealed record ShownDisk(DiskAnalysis Analysis, string Host, DiskRecord? Record, DiskChunks? Chunks)
{
    public ulong Id => Record?.Disk.Id ?? Chunks!.Value.Id;

    public string Path => Record?.Disk.Path ?? Chunks!.Value.Path;

    public DiskState State => Record?.State ?? (Chunks!.Value.IsReadonly ? DiskState.Readonly : DiskState.Normal);

    public DiskMeasurement? Measured => Chunks is { } chunks ? Analysis.Health.Measure(Host, chunks) : null;

    /// <summary>Whether its blobnode is down, or sends no heartbeats.</summary>
    public bool IsOffline => Analysis.Services.Hosts.UnusableBlobnodes.Contains(Host);

    /// <summary>Whether its blobnode runs without it, although clustermgr lists it as normal.</summary>
    public bool IsMissing => Analysis.Services.Hosts.LostDisks.Any(lost => lost.Disk.Id == Id);

    public bool IsUnavailable => Record is null && (IsOffline || IsMissing);

    public bool IsWritable =>
        State == DiskState.Normal && !IsUnavailable && Measured?.Health is not (DiskHealth.Hung or DiskHealth.Failed);

    /// <summary>Whether a newer disk is at the same path; null if that is not known.</summary>
    private bool? IsReplaced =>
        Analysis.Snapshot.Disks.Replaced.TryGetValue(Id, out var isReplaced) ? isReplaced : null;

    /// <summary>Returns what is wrong with the disk, and a rank that is lowest for the worst; null if nothing
    /// is.</summary>
    public (int Rank, Message Words)? FindFault() =>
        (State, Measured?.Health) switch
        {
            (DiskState.Broken, _) => (-1, Message.ForState(State.Name)),
            (_, { } health and < DiskHealth.Ok) => ((int)health, Message.ForState(LabelNames.ToLabel(health))),
            (DiskState.Repairing or DiskState.Dropping or DiskState.Repaired, _) when IsReplaced is not true => (
                (int)DiskHealth.Ok + (int)State,
                Message.ForState(State.Name)
            ),
            _ => null,
        };

    /// <summary>Decides as disk show does. The answer is null if the exporter lacks a fact for that.</summary>
    public (bool? MayBePulled, Message Reason) DecidePull()
    {
        // No number of units lets a normal disk be pulled, so its used chunks can stand in for them.
        var units =
            State == DiskState.Normal ? Chunks?.Used : Analysis.Snapshot.Disks.Progress.GetValueOrDefault(Id)?.Left;
        var (mayBePulled, reason) = PullDecision.Decide(State, units, Path);
        return IsReplaced is true ? (false, UiMessages.DiskWasReplaced)
            : IsUnavailable ? (false, UiMessages.StillListedAsNormal)
            : (mayBePulled & !IsReplaced, reason);
    }
}
