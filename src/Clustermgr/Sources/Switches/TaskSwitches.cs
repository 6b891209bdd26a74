using Clustermgr.Client;
using Clustermgr.Sources.Scheduler;

namespace Clustermgr.Sources.Switches;

/// <summary>The switches of the background tasks: the scheduler reads them every 15 s.</summary>
public static class TaskSwitches
{
    /// <summary>The CubeFS documentation up to v3.5.3 names this key, but only volume_inspect has an effect.</summary>
    public const string Misspelled = "vol_inspect";

    public const string DataInspect = "data_inspect";

    // Stryker disable all: mutating static data would rerun every test for every entry
    public static readonly ImmutableArray<string> Keys =
    [
        "disk_repair",
        "balance",
        "disk_drop",
        "blob_delete",
        "shard_repair",
        "volume_inspect",
        DataInspect,
        "shard_disk_repair",
        "shard_node_blob_delete",
        "shard_node_slice_repair",
        Misspelled,
    ];

    // Stryker restore all

    /// <summary>The keys that have an effect in at least one CubeFS version.</summary>
    public static readonly ImmutableArray<string> Settable = Keys.Remove(Misspelled);

    /// <summary>The tasks that work on shardnodes.</summary>
    private static readonly ImmutableArray<string> OfShardnodes =
    [
        "shard_disk_repair",
        "shard_node_blob_delete",
        "shard_node_slice_repair",
    ];

    /// <summary>Returns the switches that control something: not those of shardnodes, if the cluster has
    /// none.</summary>
    public static IEnumerable<SwitchRecord> GetRelevant(ClusterSnapshot snapshot)
    {
        var hasShardnodes = snapshot.Members.Any(member => member.Reading?.Shardnodes is { Idcs.IsEmpty: false });
        return GetPresent(snapshot)
            .Where(entry => entry.Key != Misspelled && (hasShardnodes || !OfShardnodes.Contains(entry.Key)));
    }

    /// <summary>Returns the switches to display. Unset keys are omitted if they are misspelled, or about shardnodes
    /// while a member knows of none.</summary>
    public static IEnumerable<SwitchRecord> GetPresent(ClusterSnapshot snapshot)
    {
        var lacksShardnodes = snapshot.Members.Any(member =>
            member.Reading is { Shardnodes: null, IsUncounted: false }
        );
        return snapshot.Switches.Where(entry =>
            entry.Reading is not { Raw: null }
            || (entry.Key != Misspelled && !(lacksShardnodes && OfShardnodes.Contains(entry.Key)))
        );
    }

    /// <summary>Only the exact value "true" enables a task. The misspelled key has no effect with any value.</summary>
    public static SwitchState GetState(string key, SwitchReading? reading) =>
        reading switch
        {
            null => SwitchState.Unknown,
            { Raw: null } => SwitchState.Unset,
            _ when key == Misspelled => SwitchState.Ineffective,
            { Raw: "true" } => SwitchState.Enabled,
            { Raw: "false" or "Disable" } => SwitchState.Disabled,
            _ => SwitchState.Ineffective,
        };

    /// <summary>Even a switch that the scheduler confirms is read again after this time: the scheduler may belong to
    /// another cluster, or may have stopped reading its switches.</summary>
    public static readonly TimeSpan RereadAfter = TimeSpan.FromMinutes(5);

    /// <summary>Unset keys are read rarely, because clustermgr logs an error for each such read.</summary>
    private static readonly TimeSpan UnsetRereadAfter = TimeSpan.FromHours(1);

    /// <summary>Whether a key was recently read as unset and can be skipped. If the scheduler reports the task as
    /// enabled, the key must have been set since.</summary>
    public static bool IsKnownUnset(SwitchRecord entry, SchedulerRecord scheduler, DateTimeOffset now) =>
        entry.LastKnown is { Raw: null }
        && now - entry.AnsweredAt < UnsetRereadAfter
        && scheduler.Reading?.Task(entry.Key) is not { Enabled: true };

    /// <summary>Whether the scheduler confirms that a switch is still enabled, which saves a read. It cannot confirm
    /// other states, because it does not distinguish unset, disabled and ineffective.</summary>
    public static bool IsConfirmedBy(SwitchRecord entry, SchedulerRecord scheduler) =>
        scheduler is { Outcome: Outcome.Ok, Reading: { } reading }
        && entry.State == SwitchState.Enabled
        && reading.Task(entry.Key) is { Enabled: true };
}
