namespace Clustermgr.Analysis;

/// <summary>Volumes that have lost equally many units.</summary>
/// <param name="IsBound">Whether it is the worst case: their code mode, or their units in some IDC, were not
/// read.</param>
public sealed record VolumeLoss(CodeMode Mode, int Missing, long Volumes, bool IsBound)
{
    /// <inheritdoc cref="CodeMode.DataLeft"/>
    public int Left => Mode.DataLeft(Missing);
}

/// <summary>How close the unavailable disks have brought volumes to data loss.</summary>
/// <param name="Disks">The IDC of each unavailable disk, by id.</param>
/// <param name="Losses">The worst first.</param>
/// <param name="Doubt">Why it may be worse; null if it is known.</param>
public sealed record VolumeRisk(
    IReadOnlyDictionary<ulong, string> Disks,
    ImmutableArray<VolumeLoss> Losses,
    Message? Doubt
)
{
    /// <summary>Whether some volume has used up half of its parity.</summary>
    public bool IsHigh => Losses.Any(loss => loss.Mode.IsHalfLost(loss.Missing));

    /// <summary>Those that can lose the fewest further units; null if no volume has lost one.</summary>
    public VolumeLoss? Worst =>
        Losses is [var first, ..] && Losses.RemoveAll(loss => loss.Left > first.Left) is var worst
            ? first with
            {
                Volumes = worst.Sum(loss => loss.Volumes),
                IsBound = worst.Any(loss => loss.IsBound),
            }
            : null;

    public static VolumeRisk Find(ClusterSnapshot snapshot)
    {
        var (disks, doubt) = UnavailableDisks.Find(snapshot);
        if (disks.Count == 0)
        {
            return new(disks, [], doubt);
        }
        var counted = snapshot.LostUnits;
        var others = (snapshot.LastFigures?.Volumes?.Total ?? 0) - counted.Counts.Values.Sum();
        var losses = (
            counted.BoundedIdcs > 0 && others > 0 ? counted.Counts.Add((CodeMode.Unread, 0), others) : counted.Counts
        )
            .Select(count => FindLoss(snapshot, count.Key.CodeMode, count.Key.Missing, count.Value))
            .ToList();
        return new(
            disks,
            [.. losses.OfType<VolumeLoss>().OrderBy(loss => loss.Left)],
            doubt
                ?? (
                    !counted.Covers(disks) ? Messages.UnitsNotCounted
                    : losses.Contains(null) ? Messages.CodeModeUnknown
                    : null
                )
        );
    }

    /// <summary>A sentence; null while all disks are available.</summary>
    /// <param name="isRepairing">Whether the count changes all the time: it is rounded up then, since texts are labels
    /// of series.</param>
    public Message? Describe(bool isRepairing)
    {
        if (Doubt is not null || Worst is not { } worst)
        {
            return Doubt is not null ? Messages.RiskUnknown(Doubt)
                : Disks.Count > 0 ? Messages.NoUnitLost
                : null;
        }
        var step = (long)Math.Pow(10, Math.Floor(Math.Log10(worst.Volumes)));
        var volumes =
            worst.IsBound ? Messages.WorstCase
            : worst.Volumes == 1 ? Messages.OneVolume
            : isRepairing && step > 1 ? Messages.UpToVolumes((worst.Volumes + step - 1) / step * step)
            : Messages.NVolumes(worst.Volumes);
        return worst.Left switch
        {
            < 0 => Messages.WorstUnreadable(volumes),
            0 => Messages.WorstHasNoParity(volumes),
            1 => Messages.WorstCanLoseOne(volumes),
            var left => Messages.WorstCanLose(left, volumes),
        };
    }

    /// <returns>Null for a code mode that is unknown here.</returns>
    private static VolumeLoss? FindLoss(ClusterSnapshot snapshot, int number, int missing, long volumes)
    {
        var modes = number == CodeMode.Unread ? snapshot.CodeModes.All : [CodeMode.Find(number)];
        var idcs = snapshot.LostUnits.BoundedIdcs;
        return modes.Contains(null)
            ? null
            : modes
                .Select(mode => new VolumeLoss(
                    mode!,
                    missing + (idcs * mode!.HostsPerIdc),
                    volumes,
                    idcs > 0 || modes.Length > 1
                ))
                .MinBy(loss => loss.Left);
    }
}
