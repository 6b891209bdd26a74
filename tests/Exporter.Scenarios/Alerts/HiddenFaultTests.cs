using System.Collections.Concurrent;
using static ClustermgrExporter.Scenarios.Alerts.WatchedFault;

namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>No past and no ordinary activity hides a fault. Each fault happens twice, and is compared with the same
/// fault alone: it must notify at most a minute later each time, its condition must not say no, and no guard may allow
/// what it refuses for the fault alone.</summary>
public sealed class HiddenFaultTests(ITestOutputHelper output)
{
    private const string Twice2 = "twice within two minutes",
        Twice6 = "twice within six minutes",
        Stays = "stays",
        Returns = "keeps returning",
        RestartingBlobnode = "a blobnode keeps restarting",
        Transfers = "the leader is transferred";

    /// <summary>How many seconds an ended outage and a returning one last, and when the last ended one ends.</summary>
    private const int Outage = 150,
        Returning = 55,
        Ended = Begin - 100;

    private static readonly ConcurrentDictionary<string, Lazy<WatchedFault>> Alone = new();

    private static readonly string[] FirstFaults =
    [
        "quorum",
        "hung member",
        "partitioned member",
        "idc",
        "proxy",
        "access",
        "hung disk",
        "writes",
    ];

    /// <summary>Each past returns the steps of a first fault, for a run that ends at the given second.</summary>
    private static readonly Dictionary<string, Func<PairedFault, int, string>> Pasts = new()
    {
        ["ended"] = (fault, _) => fault.During(Ended - Outage, Ended),
        [Twice2] = (fault, _) => Twice(fault, pause: 120),
        [Twice6] = (fault, _) => Twice(fault, pause: 360),
        [Stays] = (fault, _) => $"{fault.During(Begin - 500, Begin - 400)}; {PairedFault.At(Begin - 280, fault.Begin)}",
        [Returns] = (fault, end) => Repeat(Begin - 700, 240, end, at => fault.During(at, at + Returning)),
    };

    private static readonly Dictionary<string, Func<int, string>> Backgrounds = new()
    {
        ["volumes are created"] = end => Repeat(Begin - 60, 30, end, at => $"{at} create volume"),
        ["volumes are created quickly"] = end => Repeat(Begin - 60, 4, end, at => $"{at} create volume"),
        [RestartingBlobnode] = end => Repeat(60, 240, end, at => $"{at} host 5 off; {at + Returning} host 5 on"),
        ["a disk is repaired"] = end =>
            $"{Begin - 200} disk 10 broken; {Begin - 100} disk 10 repaired; {Begin + 400} disk 13 broken; {Begin + 500} disk 13 repaired",
        ["a disk is dropped"] = end => $"{Begin - 200} disk 13 dropping; {Begin + 400} disk 13 dropped",
        ["blobs are deleted, compacted and repaired"] = _ => "1 busy on",
        [Transfers] = end => Repeat(100, 200, end, at => $"{at} hand over"),
    };

    public static TheoryData<string, string, string> Sequences =>
        Choose(
            from first in FirstFaults
            from past in Pasts.Keys
            from second in PairedFault.All.Keys
            where !AreExclusive(first, past, second)
            select (first, past, second),
            [("proxy", Twice6, "writes")]
        );

    public static TheoryData<string, string, string> Activities =>
        Choose(
            from background in Backgrounds.Keys
            from second in PairedFault.All.Keys
            select (background, "", second),
            [(RestartingBlobnode, "", "expired disk")]
        );

    [Theory, MemberData(nameof(Sequences)), MemberData(nameof(Activities))]
    public void AFaultIsReportedAsIfItWereAlone(string first, string past, string second)
    {
        var fault = PairedFault.All[second];
        var alone = Alone.GetOrAdd(second, _ => new(() => new(fault, _ => ""))).Value;

        var beside = new WatchedFault(
            fault,
            past.Length == 0 ? Backgrounds[first] : end => Pasts[past](PairedFault.All[first], end)
        );

        Assert.True(alone.IsReported(pages: second is not ("expired disk" or "metadata")), $"pages alone: {alone}");
        var losses = beside.FindLosses(alone).ToLookup(loss => FindExcuse(first, past, second, loss));
        foreach (var excused in losses.Where(same => same.Key is not null))
        {
            output.WriteLine($"{excused.Key} {string.Join(' ', excused)}");
        }
        Assert.True(!losses[null].Any(), $"{string.Join('\n', losses[null])}\npages: {beside}");
    }

    /// <summary>Says why a loss cannot be avoided; null if it can.</summary>
    private static string? FindExcuse(string first, string past, string second, Loss loss) =>
        (first, past, second, loss.Kind) switch
        {
            (_, Twice2 or Twice6, _, LossKind.Late) when HaveOnePage(first, second) =>
                "The subject keeps failing, so its page is still open.",
            (_, "ended", _, LossKind.Late) when loss.IsFirstTime && HaveOnePage(first, second) =>
                "The subject fails again before its page has resolved.",
            (
                "quorum"
                    or "hung member"
                    or "partitioned member"
                    or "idc"
                    or "hung disk",
                Stays,
                "writes",
                LossKind.Late
            ) => "The first fault holds, has paged, and can fail all writes.",
            (
                "quorum"
                    or "hung member"
                    or "partitioned member"
                    or "idc"
                    or "hung disk",
                Returns,
                "writes",
                LossKind.Late
            )
            or (RestartingBlobnode, _, "writes", LossKind.Late) when loss.After <= Returning + 130 =>
                "The first fault can fail all writes, and holds for a while.",
            (
                "quorum"
                    or "hung member"
                    or "partitioned member"
                    or "idc",
                not (Stays or Returns),
                "writes",
                LossKind.Late
            ) when loss is { IsFirstTime: true, After: <= 290 } =>
                "The first fault still fails writes, until each member has recounted its disks.",
            ("quorum", Returns, "writes", LossKind.Late) when !loss.IsFirstTime =>
                "The lost quorum has failed all writes again and again, so their page is still open.",
            ("quorum", Returns, "metadata", LossKind.AllClear)
                when loss.What == "member_differs says no" && !loss.IsFirstTime =>
                "The member that lacks volumes leads, and the members to compare it with have just died.",
            ("quorum", Stays, "repair off" or "metadata", LossKind.Late) =>
                "Without a quorum, no switch can change, and there is no leader to compare a member with.",
            ("quorum", Stays, "idc" or "other idc" or "scheduler", LossKind.Late) when !loss.IsFirstTime =>
                "Without a quorum, no real blobnode or scheduler starts, so the first page stays open.",
            ("quorum" or "hung member" or "partitioned member", Stays or Returns, "expired disk", LossKind.Late) =>
                "Only clustermgr's count shows this disk, and a member fault makes that count useless.",
            ("quorum" or Transfers, _, "expired disk", _)
            or ("quorum" or Transfers, _, "partitioned member", LossKind.Late) when loss.After <= 370 =>
                "Another member leads, and its next recount of expired disks comes later.",
            _ => null,
        };

    private static bool HaveOnePage(string first, string second) =>
        first == second
        || (first.EndsWith("member", StringComparison.Ordinal) && second.EndsWith("member", StringComparison.Ordinal));

    /// <summary>Whether two faults cannot be played at the same time, because they strike the same process.</summary>
    private static bool AreExclusive(string first, string past, string second) =>
        past is Stays or Returns && (first == second || (IsOfMembers(first) && IsOfMembers(second)));

    private static bool IsOfMembers(string fault) =>
        fault == "quorum" || fault.EndsWith("member", StringComparison.Ordinal);

    private static TheoryData<string, string, string> Choose(
        IEnumerable<(string, string, string)> all,
        (string, string, string)[] sample
    ) =>
        [
            .. Sweep
                .Choose(sample, all)
                .Where(row => Regex.IsMatch($"{row}", Environment.GetEnvironmentVariable("INCIDENT") ?? "")),
        ];

    private static string Twice(PairedFault fault, int pause) =>
        $"{fault.During(Ended - (2 * Outage) - pause, Ended - Outage - pause)}; {fault.During(Ended - Outage, Ended)}";

    private static string Repeat(int from, int every, int end, Func<int, string> getSteps) =>
        string.Join("; ", Enumerable.Sequence(from, end, every).Select(getSteps));
}
