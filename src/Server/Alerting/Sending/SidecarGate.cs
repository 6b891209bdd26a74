using Clustermgr.Analysis;
using Clustermgr.Analysis.Paging;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Sources;
using Clustermgr.Sources.Sidecars;
using ClustermgrExporter.Polling;
using ClustermgrExporter.RuleEngine;

namespace ClustermgrExporter.Alerting.Sending;

/// <summary>Decides what a sidecar may tell Alertmanager in one evaluation. Alertmanager takes no vote: any sender
/// opens or resolves an alert for all, and an alert outlives its sender until it expires.</summary>
internal sealed class SidecarGate
{
    /// <summary>A fault counts as seen now for two evaluations.</summary>
    private static readonly TimeSpan SeenWithin = 2 * RuleMonitor.Interval;

    /// <summary>A sidecar that was alone needs this long to read everything again.</summary>
    private static readonly TimeSpan CatchUp = TimeSpan.FromMinutes(1);

    private readonly ClusterAnalysis _analysis;
    private readonly HashSet<string> _sentByPeers;
    private readonly bool _isAlone;
    private readonly DateTimeOffset? _lastAlone;

    /// <param name="before">The gate of the previous evaluation.</param>
    public SidecarGate(ClusterAnalysis analysis, SidecarGate? before)
    {
        _analysis = analysis;
        _sentByPeers = [.. Snapshot.Sidecars.SelectMany(peer => peer.Report?.Sending ?? [])];
        var knowsNoLeader =
            Snapshot.Members
            is [{ Outcome: not (null or Outcome.Auth) } and ({ Up: false } or { Reading.Raft.Leader: 0 })];
        _isAlone = Snapshot.IsCutOff || knowsNoLeader;
        _lastAlone = _isAlone ? Snapshot.At : before?._lastAlone;
    }

    /// <summary>A sidecar that does not answer may still reach Alertmanager.</summary>
    public bool MissesPeer => Snapshot.Sidecars.Any(peer => !peer.Answers);

    private ClusterSnapshot Snapshot => _analysis.Snapshot;

    /// <summary>Without peers, nobody can overrule what this sidecar sees through a faulty network.</summary>
    private bool HasLostAllPeers =>
        Snapshot.Sidecars.Any(peer => peer.State == SidecarState.Gone) && !Snapshot.Sidecars.Any(peer => peer.Answers);

    /// <summary>A sidecar that is alone does not know what the others send.</summary>
    public bool MayResolve(string key) => !_isAlone && !_sentByPeers.Contains(key);

    public AlertMessage Restrict(AlertMessage message, ActiveAlert alert, AlertRules rules, DateTimeOffset wall)
    {
        if (
            message.Sending != Sending.Always
            || alert.Labels["cluster"] != Snapshot.Cluster
            || rules.Profile.Shipped != RuleProfile.Compact
        )
        {
            return message;
        }
        if (!Enum.TryParse<PageKind>(alert.Rule.ShortName, out var kind))
        {
            var isTicket = rules.GetSeverity(alert.Labels["severity"]) == Severity.Ticket;
            var isCurrent = alert is { IsActiveNow: true, Restored: false } && !_isAlone;
            return message with { Sending = Choose(isCurrent), NeedsSteadyLink = isTicket };
        }

        var key = new PageKey(kind, alert.Labels["subject"], alert.Labels["host"], alert.Labels["disk_id"]);
        var isSeen = _analysis.Paging.Open.Any(page =>
            page.Key == key && page.HasVote && Snapshot.At - page.LastSeen < SeenWithin
        );
        // Nobody else would resolve a page that only this sidecar sends, so it must not outlive this sidecar for long.
        var hasPeers = Snapshot.Sidecars.Any(peer => peer.State is SidecarState.Voting or SidecarState.Gone);
        var isUnconfirmed = _isAlone || (hasPeers && !_sentByPeers.Contains(message.Key));
        return message with
        {
            Sending = Choose(isSeen && !(_isAlone && key.IsInferredFromMembers)),
            NeedsSteadyLink = _isAlone || HasLostAllPeers,
            EndsAt =
                isUnconfirmed && message.StartsAt < wall + AlertDispatcher.Expiry
                    ? wall + AlertDispatcher.Expiry
                    : message.EndsAt,
        };
    }

    /// <summary>Only current evidence opens an alert.</summary>
    private Sending Choose(bool isCurrent)
    {
        if (_isAlone)
        {
            return isCurrent ? Sending.Always : Sending.Withheld;
        }
        var isCatchingUp = Snapshot.At - _lastAlone < CatchUp;
        return isCurrent && !isCatchingUp ? Sending.Always : Sending.WhileOpen;
    }
}
