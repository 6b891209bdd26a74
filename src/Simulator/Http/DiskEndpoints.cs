namespace ClustermgrSimulator.Http;

/// <summary>The POST endpoints that take disks out of use. They run only on a leader with a quorum.</summary>
internal static class DiskEndpoints
{
    private static readonly SimulatedAnswer Unknown = SimulatedAnswer.Error(911, "disk not exist");
    private static readonly SimulatedAnswer Done = SimulatedAnswer.Empty(200);

    /// <summary>Handles /disk/set. Like clustermgr, it marks even a healthy disk as broken and never reverts a
    /// status.</summary>
    public static SimulatedAnswer Set(List<Disk> disks, SimulatedRequest request)
    {
        var status = (SimulatedDiskStatus?)request.Fields.GetNumber("status");
        return Find(disks, request) is not { } disk ? Unknown
            : status is null || !Enum.IsDefined(status.Value) ? SimulatedAnswer.Error(912, "invalid status")
            : disk.Status == status ? Done
            : disk.Dropping || status != disk.Status + 1 || status == SimulatedDiskStatus.Dropped
                ? SimulatedAnswer.Error(913, "not allow to change status back")
            : Do(() => disk.Status = status.Value);
    }

    public static SimulatedAnswer Access(List<Disk> disks, SimulatedRequest request) =>
        Find(disks, request) is not { } disk ? Unknown
        : request.Fields.GetFlag("readonly") is not { } isReadonly ? SimulatedAnswer.IllegalArguments
        : disk.Dropping ? SimulatedAnswer.Error(932, "disk is dropping")
        : Do(() => disk.Readonly = isReadonly);

    public static SimulatedAnswer Drop(List<Disk> disks, SimulatedRequest request) =>
        Find(disks, request) is not { } disk ? Unknown
        : disk.Dropping ? Done
        : disk is { Status: SimulatedDiskStatus.Normal, Readonly: true } ? Do(() => disk.Dropping = true)
        : SimulatedAnswer.Error(926, "disk is not normal or not read-only");

    private static Disk? Find(List<Disk> disks, SimulatedRequest request) =>
        disks.Find(disk => disk.Id == request.Fields.GetNumber("disk_id"));

    private static SimulatedAnswer Do(Action change)
    {
        change();
        return Done;
    }
}
