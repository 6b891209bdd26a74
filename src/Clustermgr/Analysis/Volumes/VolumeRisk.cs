using System.Text.Json.Serialization;
using Clustermgr.Analysis.Disks;
using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;
using Clustermgr.Sources;
using Clustermgr.Sources.Services;
using Clustermgr.Sources.Volumes;

namespace Clustermgr.Analysis.Volumes;

/// <summary>How many more units the worst volumes can lose, by a count or by a worst-case estimate.</summary>
/// <param name="Disks">The unavailable disks, by disk id.</param>
/// <param name="Losses">The groups of damaged volumes, worst first.</param>
/// <param name="UnknownReason">The reason why the real risk may be higher; null if the risk is known.</param>
[JsonConverter(typeof(NeverSerialized))]
public sealed record VolumeRisk(
    IReadOnlyDictionary<ulong, UnavailableDisk> Disks,
    ImmutableArray<VolumeLoss> Losses,
    Message? UnknownReason
)
{
    /// <summary>Whether the real loss may be smaller, because a fact is missing.</summary>
    public bool IsBound => Worst?.IsWorstCase is true || HasSuspects;

    private bool HasSuspects => Disks.Values.Any(disk => disk.OneOf is not null);

    /// <summary>Whether some volume has used up half of its parity.</summary>
    public bool IsHigh => Losses.Any(loss => loss.Mode.IsHalfLost(loss.Lost));

    /// <summary>The volumes that are closest to data loss; null if no volume has lost a unit.</summary>
    public VolumeLoss? Worst =>
        Losses is [var first, ..] && Losses.RemoveAll(loss => loss.Left > first.Left) is var worst
            ? first with
            {
                Volumes = worst.Sum(loss => loss.Volumes),
                BestLeft = worst.Max(loss => loss.BestLeft),
            }
            : null;

    internal static VolumeRisk Find(DiskAnalysis analysis)
    {
        var (disks, doubt) = (analysis.DiskMap.Unavailable, analysis.DiskMap.UnknownReason);
        if (disks.Count == 0)
        {
            return new(disks, [], doubt);
        }

        var (snapshot, counted) = (analysis.Snapshot, analysis.Snapshot.LostUnits);
        var others = (snapshot.LastStatistics?.Volumes?.Total ?? 0) - counted.Counts.Values.Sum();
        var counts =
            counted.UnlistedIdcs.IsEmpty || others <= 0
                ? counted.Counts
                : counted.Counts.Add(new(CodeMode.Unread, 0, 0, 0), others);
        var deadIdcs = analysis.Services.FindDeadIdcs().Count(counted.UnlistedIdcs.Contains);
        var losses = counts.Select(count => FindLoss(snapshot, count.Key, count.Value, deadIdcs)).ToList();
        // Do not report data loss while a host that fails probes still has a live heartbeat in clustermgr.
        if (
            analysis
                .Services.Hosts.GetUnavailable(ServiceRecord.Blobnode)
                .Any(host => host is { ExpiredSince: null, Liveness: not Liveness.HostDown })
        )
        {
            losses = losses.ConvertAll(loss =>
                loss?.Left < 0
                    ? loss with
                    {
                        Lost = loss.Mode.SurvivesLosses,
                        BestLeft = Math.Max(0, loss.BestLeft),
                    }
                    : loss
            );
        }

        doubt ??= counted.Covers(disks) ? null : Messages.UnitsNotCounted;
        doubt ??= losses.Contains(null) ? Messages.CodeModeUnknown : null;
        var damaged = losses.OfType<VolumeLoss>().Where(loss => loss.Lost > 0);
        return new(disks, [.. damaged.OrderBy(loss => (loss.Left, loss.Mode.Number))], doubt);
    }

    /// <summary>Describes the risk in one sentence; null while all disks are available.</summary>
    /// <param name="isRepairing">Rounds the volume count up, because it changes constantly during a repair, and the
    /// sentence becomes a label value.</param>
    public Message? Describe(bool isRepairing)
    {
        if (UnknownReason is not null)
        {
            return Messages.RiskUnknown(UnknownReason);
        }
        if (Worst is not { } worst)
        {
            return Disks.Count > 0 ? Messages.NoUnitLost : null;
        }
        var step = (long)Math.Pow(10, Math.Floor(Math.Log10(worst.Volumes)));
        var volumes = worst switch
        {
            { IsWorstCase: true } => Messages.WorstCase,
            { Volumes: 1 } => Messages.OneVolume,
            _ when isRepairing && step > 1 => Messages.UpToVolumes((worst.Volumes + step - 1) / step * step),
            _ => Messages.NVolumes(worst.Volumes),
        };
        var text = worst.Left switch
        {
            < 0 => Messages.WorstUnreadable(volumes),
            0 => Messages.WorstHasNoParity(volumes),
            1 => Messages.WorstCanLoseOne(volumes),
            var left => Messages.WorstCanLose(left, volumes),
        };
        return HasSuspects ? Messages.Sentences(text, Messages.AssumesWorstDisks) : text;
    }

    /// <summary>Estimates the loss, including IDCs whose units were not listed: in a dead IDC all units are lost, in
    /// any other unlisted IDC possibly all. Null for an unknown code mode.</summary>
    private static VolumeLoss? FindLoss(ClusterSnapshot snapshot, VolumeDamage damage, long volumes, int deadIdcs)
    {
        var isUnread = damage.CodeMode == CodeMode.Unread;
        var modes = isUnread ? snapshot.CodeModes.All : [damage.Mode];
        if (modes.IsEmpty || modes.Contains(null))
        {
            return null;
        }

        var best = modes.Max(mode =>
            mode!.DataLeft(Math.Max(0, damage.Lost - (isUnread ? mode.LocalParity : 0)) + CountInIdcs(mode, deadIdcs))
        );
        return modes
            .Select(mode => new VolumeLoss(
                mode!,
                damage.Lost + CountInIdcs(mode!, snapshot.LostUnits.UnlistedIdcs.Length),
                volumes,
                best
            ))
            .MinBy(loss => loss.Left);

        static int CountInIdcs(CodeMode mode, int idcs) => idcs * (mode.Data + mode.Parity) / mode.Azs;
    }
}

/// <summary>A group of volumes that have lost the same number of units, assuming the worst case.</summary>
/// <param name="BestLeft">The number of units that the volumes can still lose in the best case.</param>
public sealed record VolumeLoss(CodeMode Mode, int Lost, long Volumes, int BestLeft)
{
    public int Left => Mode.DataLeft(Lost);

    /// <summary>Whether the loss is only a worst-case bound, because a code mode or an IDC's units are
    /// unread.</summary>
    public bool IsWorstCase => BestLeft > Left;
}
