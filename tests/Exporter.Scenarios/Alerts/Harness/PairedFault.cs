namespace ClustermgrExporter.Scenarios.Alerts;

/// <summary>A fault that tests combine with another one.</summary>
/// <param name="Minutes">The time within which the fault pages alone, or its condition holds if it has no page.</param>
/// <param name="Begin">The steps that cause the fault.</param>
/// <param name="End">The steps that end it.</param>
internal sealed record PairedFault(int Minutes, ConditionKind Condition, string Begin, string End)
{
    /// <summary>The faults that page with a canary.</summary>
    public static readonly Dictionary<string, PairedFault> Paging = new()
    {
        ["quorum"] = new(2, ConditionKind.QuorumLost, "kill 1 2", "start 1 2"),
        ["hung member"] = new(2, ConditionKind.MemberHangs, "hang 2", "resume 2"),
        ["dead member"] = new(12, ConditionKind.MemberDown, "kill 2", "start 2"),
        ["partitioned member"] = new(5, ConditionKind.MemberIsolated, "isolate 2", "heal 2"),
        ["idc"] = new(4, ConditionKind.DisksSilent, "host z1 off", "host z1 on"),
        ["other idc"] = new(4, ConditionKind.DisksSilent, "host z2 off", "host z2 on"),
        ["proxy"] = new(3, ConditionKind.ProxiesDown, "service PROXY off z0", "service PROXY on z0"),
        ["other proxy"] = new(4, ConditionKind.ProxiesDown, "service PROXY off z2", "service PROXY on z2"),
        ["access"] = new(3, ConditionKind.AccessUnresponsive, "service ACCESS off z0", "service ACCESS on z0"),
        ["hung disk"] = new(3, ConditionKind.DiskHung, "io 2 hung", "io 2 none"),
        ["other hung disk"] = new(3, ConditionKind.DiskHung, "io 3 hung", "io 3 none"),
        ["failed disk"] = BreakDisk(5, minutes: 2, ConditionKind.DiskBroken),
        ["other failed disk"] = BreakDisk(8, minutes: 2, ConditionKind.DiskBroken),
        ["repair off"] = BreakDisk(11, minutes: 18, ConditionKind.RepairOffWithBrokenDisks)
            .And("switch disk_repair false", "switch disk_repair true"),
        ["scheduler"] = BreakDisk(14, minutes: 6, ConditionKind.SchedulerLeaderDown)
            .And("service SCHEDULER off", "service SCHEDULER on"),
    };

    public static readonly Dictionary<string, PairedFault> All = new(Paging)
    {
        ["writes"] = new(3, ConditionKind.WriteRequestsFail, "failures 100", "failures 0"),
        ["expired disk"] = new(9, ConditionKind.DisksSilent, "omit 1 on", "omit 1 off"),
        ["metadata"] = new(3, ConditionKind.MemberDiffers, "lack 3 9", "lack 3 0"),
    };

    /// <summary>The fault as it happens a second time, if that differs: no disk fails twice.</summary>
    public PairedFault? Again { get; private init; }

    public static string At(int second, string steps) =>
        string.Join("; ", steps.Split("; ").Select(step => $"{second} {step}"));

    public string During(int from, int to) => $"{At(from, Begin)}; {At(to, End)}";

    private static PairedFault BreakDisk(int disk, int minutes, ConditionKind condition) =>
        new(minutes, condition, $"io {disk} failing", $"disk {disk} repaired")
        {
            Again = new(minutes, condition, $"io {disk + 1} failing", $"disk {disk + 1} repaired"),
        };

    private PairedFault And(string begin, string end) =>
        this with
        {
            Begin = $"{Begin}; {begin}",
            End = $"{End}; {end}",
            Again = Again?.And(begin, end),
        };
}
