using static ClustermgrExporter.Scenarios.Explored.SidecarIncident;

namespace ClustermgrExporter.Scenarios.Explored;

/// <summary>Plays an incident, and judges the pages in Alertmanager. The judge knows only the injected faults, when
/// requests have failed, and what the plain senders have reported.</summary>
internal sealed class SidecarJudge
{
    /// <summary>The sidecars must notify within this many seconds of a plain sender.</summary>
    private const int MaxLag = 90;

    /// <summary>A fault must have paged after this many seconds, whatever a plain sender does.</summary>
    private const int Patience = MinLength - 10;

    /// <summary>A page may open this many seconds after its fault.</summary>
    private const int Grace = 45;

    /// <summary>A sidecar that was dark pages for a fault that it still sees after this many seconds.</summary>
    private const int Recheck = 40;

    /// <summary>A page that no sidecar renews has ended after this many seconds.</summary>
    private const int Expiry = 250;

    /// <summary>Enough for the last page to expire, or to resolve after a hold-down of ten minutes.</summary>
    private const int Aftermath = 700;

    private readonly SidecarIncident _incident;
    private readonly List<Notified> _pages;
    private readonly List<int> _failedAt;
    private readonly Dictionary<int, List<Notified>> _plain = [];

    public SidecarJudge(int seed)
    {
        _incident = new(seed);
        using var site = new SidecarSite(_incident.Voters, (ulong)seed) { PlainPages = _plain };
        _pages = site.Play(_incident.End + Aftermath, _incident.Steps).Alerts.FindAll(alert => alert.IsPage);
        _failedAt = site.FailedAt;
    }

    public string? FindLostPage() => FindPageOfPlainSenderOnly() ?? FindFaultWithoutPage();

    public string? FindWrongPage()
    {
        foreach (var page in _pages)
        {
            if (page.To is null)
            {
                return $"{page} does not end";
            }
            if (IsQuorumDownOfCutOffSidecar(page))
            {
                continue;
            }
            if (!IsJustified(page))
            {
                return $"{page} is false";
            }
            var ended = _pages.FindLast(earlier => earlier.Labels == page.Labels && earlier.From < page.From);
            if (ended is not null && !IsOpenedAgainRightly(page, ended))
            {
                return $"{page} is repeated";
            }
        }
        return null;
    }

    public override string ToString() =>
        $"{_incident.Voters} voters: {_incident.Steps}\n    {string.Join("\n    ", _pages)}";

    private string? FindPageOfPlainSenderOnly() =>
        (
            from host in _plain
            from report in host.Value
            let names = FindFaultNamedBy(report)
            where names is not null && !IsBriefSecondFault(report) && !EndsDuringRecheck(host.Key, report)
            let deadline = report.From + MaxLag
            where !IsNotified(names, report.From, deadline)
            // A sidecar that is cut off sends QuorumDown in place of the pages that it cannot vouch for.
            where
                !(
                    Enumerable.Range(report.From, MaxLag).Any(at => IsCutOff(host.Key, at))
                    && IsNotified(IsQuorumDown, report.From, deadline)
                )
            select $"{report} of the plain sender on host {host.Key} is lost"
        ).FirstOrDefault();

    /// <summary>While all clients fail and have their page, the page of a further cause waits for a minute. Only a
    /// plain sender that has missed that outage reports a shorter fault.</summary>
    private bool IsBriefSecondFault(Notified report) =>
        IsMemberFault(report)
        && IsOpen(page => page.Name == "AllClientsFail", report.From)
        && _incident.Faults.Where(fault => fault.IsNamedBy(report)).All(fault => fault.To - fault.From < 60);

    /// <summary>A sidecar that was dark cannot tell a fault from its own darkness, and looks again before it pages.
    /// </summary>
    private bool EndsDuringRecheck(int node, Notified report) =>
        _incident.OfHosts.Exists(dark =>
            dark is { Kind: "dark", Nodes: [var host] }
            && host == node
            && dark.To <= report.From
            && _incident.OfCluster.Exists(fault =>
                fault.IsNamedBy(report) && fault.To > report.From && fault.To < dark.To + Recheck
            )
        );

    /// <summary>Returns a test for the pages about the fault that a report names; null for a false report.</summary>
    private Func<Notified, bool>? FindFaultNamedBy(Notified report) =>
        IsQuorumDown(report) ? (IsQuorumLost(report.From) ? IsQuorumDown : null)
        : _incident.Faults.FirstOrDefault(fault => fault.Overlaps(report.From, report.From) && fault.IsNamedBy(report))
            is { } named
            ? named.IsNamedBy
        : null;

    /// <summary>A page that is open already counts, unless it should have expired: it then hides the fault.</summary>
    private bool IsNotified(Func<Notified, bool> names, int from, int to) =>
        _pages.Exists(page =>
            names(page)
            && page.Overlaps(from, to)
            && (
                page.From >= from - Expiry
                || _plain.Values.Any(reports =>
                    reports.Exists(report => names(report) && report.Overlaps(from - Expiry, from - 1))
                )
                || _incident.OfHosts.Exists(fault =>
                    fault.Kind is "cut" or "alone" && fault.Overlaps(from - Expiry, from)
                )
            )
        );

    private string? FindFaultWithoutPage()
    {
        for (var now = Patience; now < _incident.End; now += 5)
        {
            var from = now - Patience;
            if (_incident.OfAlertmanager is { Kind: not "lossy" } outage && outage.Overlaps(from, now))
            {
                continue;
            }
            var window = Enumerable.Range(from, Patience + 1).ToList();
            var impaired = _incident.OfHosts.FindAll(fault => fault.Overlaps(from, now));
            var mute = impaired.FindAll(fault => fault.Kind is not ("cut" or "alone" or "no-blobnodes"));
            if (window.TrueForAll(IsQuorumLost) && GetSidecars(without: mute).Any() && !IsOpen(IsQuorumDown, now))
            {
                return $"QuorumDown is missed at {now} s";
            }
            var fault = _incident.OfCluster.Find(fault => fault.Page != "" && fault.From <= from && now < fault.To);
            if (
                fault is not null
                && GetSidecars(without: impaired).Any(node => CanSee(node, fault))
                && !window.Exists(IsQuorumLost)
                && !IsOpen(fault.IsNamedBy, now)
                && !IsPostponed(fault, now)
            )
            {
                return $"the page for \"{fault.Kind}\" is missed at {now} s";
            }
        }
        return null;
    }

    private IEnumerable<int> GetSidecars(List<TimedFault> without) =>
        _incident.Nodes.Except(_incident.Bare).Except(without.SelectMany(fault => fault.Nodes));

    /// <summary>Hosts 1 and 4 have the access service of z0.</summary>
    private bool CanSee(int node, TimedFault fault) =>
        _incident.SharesAccess || node % 3 == 1 || !fault.Kind.Contains("ACCESS", StringComparison.Ordinal);

    private bool IsPostponed(TimedFault fault, int now) =>
        fault.Page.Split(' ')[0] switch
        {
            // The page of a cause postpones the page about clients, which counts failures anew after it.
            "AllClientsFail" => IsOpen(IsMemberFault, now) || IsOpen(IsMemberFault, now - Grace),
            // A faulty member hides dead hosts for a while.
            "HostsDown" => IsOpen(IsMemberFault, now) && (IsOpen(fault.IsNamedBy, now + 60) || fault.To < now + 60),
            _ => false,
        };

    /// <summary>A sidecar that is cut off, and reaches Alertmanager, cannot rule out a lost quorum.</summary>
    private bool IsQuorumDownOfCutOffSidecar(Notified page) =>
        IsQuorumDown(page)
        && _pages.Count(IsQuorumDown) <= _incident.Faults.Count(fault => fault.RemovesMembers)
        && _incident.OfHosts.Exists(fault =>
            fault.Kind is "cut" or "alone" && fault.Overlaps(page.From - Grace, page.From)
        );

    private bool IsJustified(Notified page)
    {
        // A page that Alertmanager could not accept arrives late.
        var sentAt =
            _incident.OfAlertmanager is { } outage && outage.Overlaps(page.From - MaxLag, page.From)
                ? outage.From
                : page.From;
        var current = _incident.Faults.Where(fault => fault.Overlaps(sentAt - Grace, page.From)).ToList();
        var away = current.Where(fault => fault.RemovesMembers).SelectMany(fault => fault.Nodes).Distinct().ToList();
        return page switch
        {
            { Name: "QuorumDown" } => away.Count(node => node <= _incident.Voters) * 2 > _incident.Voters,
            { Name: "MemberFault" } => away.Exists(node => page.Subject == $"10.0.0.{node}:9998"),
            // A member that is away can fail requests. A page that only infers this follows after ten minutes.
            { Subject: "requests" }
                when away.Count > 0 && _failedAt.Exists(at => at >= sentAt - Grace && at <= page.From) => true,
            { Subject: "clients" } when current.Exists(fault => fault.RemovesMembers && page.From - fault.From > 600) =>
                true,
            _ => current.Exists(fault => fault.IsNamedBy(page)),
        };
    }

    /// <summary>Whether another fault has begun, or the page has expired because no sidecar could renew it.</summary>
    private bool IsOpenedAgainRightly(Notified page, Notified ended) =>
        _incident.Faults.Any(fault =>
            IsQuorumDown(page)
                ? fault.RemovesMembers && fault.From > ended.To - Patience
                : fault.From > ended.From && (fault.IsNamedBy(page) || _incident.OfCluster.Contains(fault))
        ) || !_plain.Keys.Any(node => CouldRenew(node, ended));

    private bool CouldRenew(int node, Notified page) =>
        _plain[node]
            .Exists(report =>
                (report.Name, report.Subject) == (page.Name, page.Subject)
                && report.Overlaps(page.To!.Value, page.To.Value)
            )
        && !_incident.OfHosts.Exists(fault =>
            fault.Nodes[0] == node
            && fault.Kind is "dark" or "no-alertmanager"
            && fault.Overlaps(page.To!.Value - MaxLag, page.To.Value)
        );

    private bool IsCutOff(int node, int at) =>
        GetAway(at).Contains(node) || GetAway(at).Count(other => other <= _incident.Voters) * 2 > _incident.Voters;

    private bool IsQuorumLost(int at) => GetAway(at).Count(node => node <= _incident.Voters) * 2 > _incident.Voters;

    private IEnumerable<int> GetAway(int at) =>
        _incident
            .Faults.Where(fault => fault.RemovesMembers && fault.Overlaps(at, at))
            .SelectMany(fault => fault.Nodes);

    private bool IsOpen(Func<Notified, bool> names, int at) =>
        _pages.Exists(page => names(page) && page.Overlaps(at, at));

    private static bool IsQuorumDown(Notified page) => page.Name == "QuorumDown";

    private static bool IsMemberFault(Notified page) => page.Name == "MemberFault";
}
