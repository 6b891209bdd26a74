using Clustermgr.Analysis.Clients;
using Clustermgr.Analysis.Conditions;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace Clustermgr.Analysis.Incidents;

/// <summary>Groups the conditions that hold into incidents, each with its cause, impact and remediation.</summary>
public static class IncidentFinder
{
    /// <summary>A condition without a known cause may be transient, so it opens an incident only after this
    /// time.</summary>
    private static readonly TimeSpan PassesWithin = TimeSpan.FromSeconds(30);

    /// <summary>The failure of a host reaches clients once its heartbeats have expired, the members have refreshed
    /// their statistics, and the proxies have dropped their volumes.</summary>
    private static readonly TimeSpan HostFailureIsFeltWithin = TimeSpan.FromMinutes(10);

    /// <summary>Clients can fail for this long before the exporter sees the outage that fails them.</summary>
    private static readonly TimeSpan OutageIsSeenWithin = TimeSpan.FromMinutes(2);

    private static readonly ConditionKind[] OfOutages =
    [
        ConditionKind.ClusterBlind,
        ConditionKind.QuorumLost,
        ConditionKind.NoLeader,
        ConditionKind.MemberHangs,
        ConditionKind.ProxiesDown,
        ConditionKind.AccessUnresponsive,
        ConditionKind.DiskHung,
    ];

    /// <summary>A fault can cause these, but they can also be months older than it.</summary>
    private static readonly ConditionKind[] Shortages =
    [
        ConditionKind.RepairReserveLow,
        ConditionKind.HostShortOfChunks,
        ConditionKind.NoVolumes,
    ];

    private static readonly ConditionKind[] OfDisks =
    [
        ConditionKind.DisksSilent,
        ConditionKind.VolumeAtRisk,
        ConditionKind.VolumeOneLossLeft,
    ];

    /// <summary>Returns the incidents, worst first. A symptom that no cause explains is a separate incident.</summary>
    /// <param name="blames">False if the failures of clients are explained already.</param>
    internal static ImmutableArray<Incident> Find(ConditionAnalysis analysis, bool blames = true)
    {
        var left = analysis.Holding.ToList();
        if (
            left.Count == 0
            && analysis.Clients.ForAlerts.Writes?.Obstacle is null
            && analysis.Clients.ForAlerts.Reads?.Obstacle is null
        )
        {
            return [];
        }
        var found = new List<Incident>();
        var (writes, reads) = blames ? analysis.Clients.ForAlerts : default;
        foreach (var cause in Causes.All)
        {
            foreach (var fault in cause.Find(analysis))
            {
                var explained = left.FindAll(condition => cause.IsExplained(fault, condition));
                var failsClients =
                    (Explains(cause, writes) || (cause.CanFailReads && Explains(cause, reads)))
                    && !(cause.Page == PageKind.SomeClientsFail && analysis.Clients.FailsElsewhere);

                // Without a leader, no condition counts the disks of a dead IDC. Probes still prove it.
                var isProven = cause.IsProbed && !fault.Hosts.IsEmpty && !analysis.Snapshot.AreAllMembersDown;
                if (
                    explained.TrueForAll(condition => condition.Kind.Role == ConditionRole.Auxiliary)
                    && !failsClients
                    && !isProven
                )
                {
                    continue;
                }
                // While the cause holds, a good reading may be chance, so the title gives no all-clear.
                var titled = analysis.Clients.HaveRecovered ? analysis.Clients.ForIncidents : analysis.Clients.ForViews;
                var blamed = (writes is null ? null : titled.Writes, cause.CanFailReads ? titled.Reads : null);
                found.Add(Create(analysis, cause, fault, explained, failsClients ? blamed : null));
                left.RemoveAll(explained.Contains);
                if (failsClients)
                {
                    (writes, reads) = (null, cause.CanFailReads ? null : reads);
                }
            }
        }
        found.AddRange(
            left.Where(condition =>
                    !condition.Sentences.IsEmpty
                    && condition.Kind.Role == ConditionRole.Symptom
                    && analysis.Snapshot.At - analysis.GetBegin(condition) >= PassesWithin
                )
                .GroupBy(condition => condition.Kind)
                .Select(same => CreateOwn(analysis, [.. same]))
        );
        if ((writes?.Obstacle is null ? reads : writes) is { Obstacle: not null, IsUnexplained: false })
        {
            found.Add(CreateOfClients(analysis, writes, reads));
        }
        return [.. QuorumAdvice.Apply(found).OrderBy(incident => (incident.IsOver, incident.Impact))];
    }

    /// <summary>The incident of one hung or failed disk, or of the unidentified ones of a host. If a larger incident
    /// covers them, such as a blocked repair, its remediation applies.</summary>
    internal static Incident? FindOfDisk(ConditionAnalysis analysis, Incident? larger, PageKind page, Subject subject)
    {
        var cause = Causes.All.First(cause => cause.Page == page);
        if (larger?.Page == page && larger.Narrow(subject) is { } narrowed)
        {
            return narrowed;
        }
        if (cause.Find(analysis).Select(fault => fault.Narrow(subject)).OfType<Fault>().FirstOrDefault() is not { } own)
        {
            return larger is null ? null : larger with { Remediation = [.. larger.Remediation.Select(FollowOwn)] };
        }
        var incident = Create(analysis, cause, own, [], null);
        return
            larger is { Fault: not null }
            && larger.Page != page
            && (larger.Subjects.IsEmpty || larger.Subjects.Contains(subject.Idc))
            ? incident with
            {
                Cause = larger.Cause,
                Also = larger.Fault,
                Remediation = [.. larger.Remediation.Select(FollowOwn)],
            }
            : incident;

        RemediationStep FollowOwn(RemediationStep step) =>
            step.Action == RemediationAction.FollowRepair && subject.Disk.Length > 0
                ? step with
                {
                    Targets = [subject.Disk],
                }
                : step;
    }

    /// <summary>The incident of clients that fail while no cause is blamed, as just after a member has recovered.
    /// </summary>
    public static Incident CreateUnexplained(ConditionAnalysis analysis) =>
        Create(analysis, Cause.Unknown.Rows.Single(), new(Messages.NoCauseFound), [], analysis.Clients.ForIncidents);

    private static bool Explains(CauseRow cause, ClientAnswer? answer) =>
        answer?.Obstacle is { } obstacle && cause.Obstacles.Contains(obstacle);

    private static Incident Create(
        ConditionAnalysis analysis,
        CauseRow cause,
        Fault fault,
        List<Condition> explained,
        (ClientAnswer? Writes, ClientAnswer? Reads)? blamed
    )
    {
        fault = CrashLoopAdvice.Apply(analysis, cause, fault, failsClients: blamed is not null);
        var clients = blamed ?? default;
        var (impact, impactText) = DescribeImpact(clients.Writes, clients.Reads);
        if (
            cause.Page is null
            && clients.Writes is { FailedPercent: not null, IsUnexplained: true, Where: [var access] }
        )
        {
            impactText = Messages.AllThrough(impactText, access);
        }
        if (explained.Exists(condition => condition.Kind == ConditionKind.VolumeAtRisk))
        {
            (impact, impactText) = (Impact.DataAtRisk, Messages.DataAtRisk);
        }
        if (impact >= Impact.ClientsSoon)
        {
            // Missing proxies and access services always affect clients, even if an earlier cause was already blamed
            // for their failures. The measured share is the other cause's.
            (impact, impactText) =
                explained.Exists(condition => condition.Kind == ConditionKind.ProxiesDown)
                    ? DescribeImpact(ClientAnswers.FromProxies(analysis.Services), reads: null)
                : analysis.Clients.Requests.AreAllDead
                && explained.Exists(condition => condition.Kind == ConditionKind.AccessUnresponsive)
                    ? (Impact.AllClients, Messages.NoClientCanWriteOrRead)
                : (cause.Impact, cause.ImpactText);
        }
        if (impact > Impact.ClientsSoon && explained.Exists(condition => condition.Kind == ConditionKind.NoIdleVolumes))
        {
            (impact, impactText) = (Impact.ClientsSoon, Messages.WritesAtRisk);
        }
        var since = GetBegin(analysis, explained, fault.DownSince);
        var outageSince = explained
            .Where(condition => OfOutages.Contains(condition.Kind))
            .Select(analysis.GetBegin)
            .Concat(fault.DownSince)
            .DefaultIfEmpty(since)
            .Min();
        return new(
            cause.Cause,
            fault.Members.IsEmpty ? fault.Idcs : fault.Members,
            impact,
            Titles.Create(impactText, fault.What, fault.Shorter),
            analysis.Snapshot.Settings.RunsInPods
                ? [.. fault.Remediation.Select(step => step with { IsInPod = true })]
                : fault.Remediation,
            fault.IsOver ? null : fault.Never ?? cause.Never,
            fault.IsOver ? null
                : cause.IsProbed
                && clients.Writes?.Obstacle is WriteObstacle.Hosts or WriteObstacle.Volumes
                && cause.Page == PageKind.HostsDown
                    ? Messages.ThenWritesResume(cause.FixedWhen)
                : fault.FixedWhen ?? cause.FixedWhen,
            since
        )
        {
            Fault = fault.What,
            FaultSince = outageSince - since > OutageIsSeenWithin ? outageSince : null,
            IsRecovery = cause.IsRecovery,
            IsOver = fault.IsOver,
            MayLackQuorum = cause.MayLackQuorum,
            IsProbed = cause.IsProbed,
            Page = cause.Page,
            IsLocal = cause.IsLocal,
            FailsClients = blamed is not null,
            FailedPercent = clients.Writes?.FailedPercent ?? clients.Reads?.FailedPercent,
            Hosts = fault.Hosts,
            Risk = (fault.Caveat, cause.StatesRisk ? analysis.Volumes.RiskText : null) switch
            {
                ({ } caveat, { } risk) => Messages.Sentences(caveat, risk),
                var (caveat, risk) => caveat ?? risk,
            },
            Narrow = subject =>
                fault.Narrow(subject) is { } own ? Create(analysis, cause, own, explained, blamed) : null,
            Explains = condition => cause.IsExplained(fault, condition),
        };
    }

    /// <summary>Creates an incident for unexplained conditions of one kind, titled with their first sentence.</summary>
    private static Incident CreateOwn(ConditionAnalysis analysis, List<Condition> same)
    {
        var kind = same[0].Kind;
        var others = same.Count == 1 ? "" : $" (and {same.Count - 1} similar)";
        ImmutableArray<string> subjects =
        [
            .. same.Select(condition => condition.Subject.Member + condition.Subject.Idc)
                .Where(subject => subject.Length > 0),
        ];
        return new(
            new(kind.Name),
            subjects,
            kind == ConditionKind.VolumeAtRisk ? Impact.DataAtRisk : Impact.LessRedundancy,
            Message.ForAlert(
                kind.Name,
                Titles.FromSentence($"{same[0].Sentences[0]}", others),
                string.Join(", ", subjects)
            ),
            [],
            null,
            null,
            GetBegin(analysis, same, [])
        )
        {
            Explains = condition => same.Exists(condition.IsSameAs),
            Risk = OfDisks.Contains(kind) ? analysis.Volumes.RiskText : null,
        };
    }

    private static Incident CreateOfClients(ConditionAnalysis analysis, ClientAnswer? writes, ClientAnswer? reads)
    {
        var (impact, impactText) = DescribeImpact(
            analysis.Clients.ForIncidents.Writes,
            analysis.Clients.ForIncidents.Reads
        );
        var why = (writes?.Obstacle is null ? reads : writes)!.Reason;
        return new(
            Cause.ClientsHurt,
            [],
            impact,
            Titles.Create(impactText, why),
            [],
            null,
            Messages.FixedWritesAndReads,
            analysis.Clients.RejectingSince ?? analysis.GetBegin(ConditionKind.ClientsCannotWrite)
        )
        {
            Fault = why,
            FailsClients = true,
            Explains = condition => condition.Kind.Role == ConditionRole.ClientImpact,
        };
    }

    internal static (Impact Impact, Message ImpactText) DescribeImpact(ClientAnswer? writes, ClientAnswer? reads) =>
        (writes?.Answer, reads?.Answer) switch
        {
            (ClientCan.No, ClientCan.No)
                when (writes!.FailedPercent, reads!.FailedPercent) is ({ } ofWrites, { } ofReads) and not (100, 100) =>
                (Impact.AllClients, Messages.WritesAndReadsFail(ofWrites, ofReads)),
            (ClientCan.No, _) when writes!.FailedPercent is < 100 and var most => (
                Impact.AllClients,
                Messages.WritesFail(most)
            ),
            (not ClientCan.No, ClientCan.No) when reads!.FailedPercent is < 100 and var most => (
                Impact.AllClients,
                Messages.ReadsFail(most)
            ),
            (ClientCan.No, ClientCan.No) when reads!.FailedPercent is not < 100 => (
                Impact.AllClients,
                Messages.NoClientCanWriteOrRead
            ),
            (ClientCan.No, _) => (Impact.AllClients, Messages.NoClientCanWrite),
            (_, ClientCan.No) => (Impact.AllClients, Messages.NoClientCanRead),
            _ when (writes?.FailedPercent, reads?.FailedPercent) is ({ } ofWrites, { } ofReads) => (
                Impact.SomeClients,
                Messages.WritesAndReadsFail(ofWrites, ofReads)
            ),
            _ when writes?.FailedPercent is { } percent => (Impact.SomeClients, Messages.WritesFail(percent)),
            _ when reads?.FailedPercent is { } percent => (Impact.SomeClients, Messages.ReadsFail(percent)),
            (ClientCan.Sometimes, _) when writes is { Obstacle: WriteObstacle.Proxies, Where: [_, ..] idcs } => (
                Impact.SomeClients,
                Messages.NoClientIn(string.Join(", ", idcs))
            ),
            (ClientCan.Sometimes, ClientCan.Sometimes) => (Impact.SomeClients, Messages.SomeClientsCannotWriteOrRead),
            (ClientCan.Sometimes, _) => (Impact.SomeClients, Messages.SomeClientsCannotWrite),
            (_, ClientCan.Sometimes) => (Impact.SomeClients, Messages.SomeClientsCannotRead),
            _ when writes?.Obstacle is not null => (Impact.ClientsSoon, Messages.WritesAtRisk),
            _ => (Impact.None, Messages.NoImpactYet),
        };

    /// <summary>When the outage began, or else when the earliest of the conditions did. The time must not move forward
    /// when clients begin to fail, minutes after the quorum was lost.</summary>
    private static DateTimeOffset GetBegin(
        ConditionAnalysis analysis,
        List<Condition> explained,
        ImmutableArray<DateTimeOffset> downSince
    )
    {
        var felt = explained.FindAll(condition =>
            condition.Kind.Role == ConditionRole.ClientImpact || OfOutages.Contains(condition.Kind)
        );
        var acute = explained.FindAll(condition =>
            condition.Kind.Role != ConditionRole.Informational && !Shortages.Contains(condition.Kind)
        );
        var telling = new[] { felt, acute }.FirstOrDefault(conditions => conditions.Count > 0) ?? explained;
        var begin = telling.Select(analysis.GetBegin).DefaultIfEmpty(analysis.Snapshot.At).Min();
        // An outage dates from the last host that failed shortly before it, not from one that has been down for days.
        var causing = downSince.Where(since => since <= begin && begin - since < HostFailureIsFeltWithin);
        return felt.Count > 0 ? causing.DefaultIfEmpty(begin).Max() : downSince.DefaultIfEmpty(begin).Min();
    }
}
