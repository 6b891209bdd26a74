using static ClustermgrExporter.Tests.Support.StatEdits;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Executes the steps of an incident from incidents.txt.</summary>
internal static class IncidentSteps
{
    public static void Play(IncidentRun run, string steps)
    {
        foreach (var step in steps.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            var words = step.Split(' ');
            // A time such as 2:00+0:45*14 means: starting at 2:00, every 45 seconds, 14 times.
            var (times, every, count) = words[0].Split('+', '*') is [var first, var interval, var often]
                ? (first, IncidentRun.Time(interval), (int)Integer(often))
                : (words[0], TimeSpan.Zero, 1);
            for (var i = 0; i < count; i++)
            {
                var at = times
                    .Split('-')
                    .Select(time => $"{(IncidentRun.Time(time) + (i * every)).TotalSeconds}")
                    .ToArray();
                if (at is [var from, var to])
                {
                    During(run, from, to, words[1..]);
                }
                else
                {
                    run.At(at[0], () => Do(run, words[1..]));
                }
            }
        }
    }

    private static void During(IncidentRun run, string from, string to, string[] words)
    {
        ulong? member = words is [.., "of", var id] ? Integer(id) : null;
        switch (member is null ? words : words[..^2])
        {
            case ["gone", .. var numbers]:
                var gone = numbers is [] ? run.Exporters : numbers.Select(number => FindExporter(run, number));
                run.At(from, () => run.Watchers.RemoveAll(gone.Contains));
                run.At(to, () => run.Watchers.AddRange(gone));
                break;
            case ["fail", var path, var status]:
                run.Fail(from, to, path, (HttpStatusCode)Integer(status), member);
                break;
            case ["certificate", "access", var days]:
                run.AccessCertificate(from, to, Number(days));
                break;
            case ["certificate", var days]:
                run.Certificate(from, to, member, Number(days));
                break;
            case ["certificate", "access", var days, "lifetime", var lifetime]:
                run.AccessCertificate(from, to, Number(days), Number(lifetime));
                break;
            case ["certificate", var days, "lifetime", var lifetime]:
                run.Certificate(from, to, member, Number(days), Number(lifetime));
                break;
            case ["unread", var task]:
                // Only the leading scheduler's response contains this task.
                run.Scheduler(from, to, body =>
                {
                    if (body["blobnode"]?[task] is { } row)
                    {
                        row["enable"] = false;
                    }
                });
                break;
            case ["writable", var share, "less", var less, "a", "day"]:
                run.Stat(from, to, null, stat =>
                    Writable(stat, Number(share) - (Number(less) * run.Cluster.Age.TotalDays))
                );
                break;
            case var change:
                run.Stat(from, to, member, stat => Change(stat, change));
                break;
        }
    }

    private static void Change(JsonNode stat, string[] words)
    {
        switch (words)
        {
            case ["writable", var share]:
                Writable(stat, Number(share));
                break;
            case ["chunks", var share]:
                FreeChunks(stat, Number(share));
                break;
            case ["chunks", var share, var idc]:
                FreeChunks(Idc(stat, idc), Number(share));
                break;
            case ["volumes", "none"]:
                NoVolume(stat);
                break;
            case ["peer", var id, var field, var value]:
                Peer(stat, Integer(id), row => Set(row, field, value));
                break;
            case ["idc", var idc, var field, var value]:
                Set(Idc(stat, idc), field, value);
                break;
            case ["stat", var path, var value]:
                var names = path.Split('.');
                Set(
                    names[..^1].Aggregate(stat, (node, name) => node is JsonArray ? node[0]! : node[name]!),
                    names[^1],
                    value
                );
                break;
            default:
                throw new FormatException(string.Join(' ', words));
        }
    }

    /// <param name="value">The new value. "-5" subtracts 5 from the field, and "absent" removes the field.</param>
    private static void Set(JsonNode of, string field, string value)
    {
        if (value == "absent")
        {
            of.AsObject().Remove(field);
            return;
        }
        of[field] = value switch
        {
            "null" => null,
            "[]" => new JsonArray(),
            "true" or "false" => value == "true",
            ['-', .. var less] => (ulong)of[field]! - Integer(less),
            _ when ulong.TryParse(value, CultureInfo.InvariantCulture, out var number) => number,
            _ => value,
        };
    }

    private static void Do(IncidentRun run, string[] words)
    {
        switch (words)
        {
            case ["lose", .. var hosts]:
                foreach (var lost in hosts)
                {
                    Execute(run.Cluster, $"kill {lost}");
                    Do(run, FindExporter(run, lost), ["leave"]);
                }
                break;
            case ["gone"]:
                run.Watchers.Clear();
                break;
            case ["exporter", var number, .. var what]:
                Do(run, FindExporter(run, number), what);
                break;
            case ["exporters", .. var what]:
                run.Exporters.ForEach(exporter => Do(run, exporter, what));
                break;
            default:
                Do(run.Cluster, words);
                break;
        }
    }

    /// <summary>Executes a step that affects the cluster rather than an exporter.</summary>
    public static void Do(SimulatedCluster cluster, string[] words)
    {
        switch (words)
        {
            case ["kill", "leader"] when cluster.Leader is null:
                break;
            case [var act, "all"]:
                foreach (var member in cluster.Members.Where(member => act != "start" || !member.Listening).ToList())
                {
                    Execute(cluster, $"{act} {member.Id}");
                }
                break;
            case ["learner" or "voter", var id]:
                cluster.AddMember(Integer(id), $"10.0.0.{id}:9998", $"10.0.0.{id}:10110", words[0] == "learner");
                break;
            case ["remove", var id]:
                cluster.RemoveMember(Integer(id));
                break;
            case ["readonly", var id, var on]:
                cluster.SetReadOnly(Integer(id), on == "on");
                break;
            case ["apply", var id, var backlog]:
                cluster.DelayApply(Integer(id), Integer(backlog));
                break;
            case ["idc", var idc, var on]:
                // An IDC without power or network drops packets instead of refusing connections.
                Execute(cluster, $"process all {(on == "on" ? "none" : "blocked")} {idc}");
                Execute(cluster, $"host {idc} {on}");
                foreach (var service in (string[])["PROXY", "ACCESS", "SCHEDULER"])
                {
                    cluster.SetService(service, on == "on", idc);
                }
                break;
            case ["use", "idc", var share]:
                Use(cluster, cluster.DiskIds.Count / 3, share);
                break;
            case ["use", "host", var share]:
                Use(cluster, new SimulatorOptions().DisksPerBlobnode, share);
                break;
            case ["use", "hosts", var hosts, var share]:
                Use(cluster, (int)Integer(hosts) * new SimulatorOptions().DisksPerBlobnode, share);
                break;
            case ["use", var idc, var share]:
                Use(
                    cluster,
                    cluster.DiskIds.Count / 3,
                    share,
                    skip: cluster.DiskIds.Count / 3 * (int)Integer(idc[1..])
                );
                break;
            case ["empty", .. var disks]:
                Array.ForEach(disks, disk => cluster.SetDiskUse((uint)Integer(disk), 0));
                break;
            case ["unregister", var url]:
                var index = cluster.State.Services.FindIndex(service => service.Host == url);
                cluster.State.Services[index] = cluster.State.Services[index] with { IsRegistered = false };
                break;
            case ["replace", var disk]:
                cluster.ReplaceDisk((uint)Integer(disk));
                break;
            case ["disks", .. var disks, "have", var size, "TiB", "and", "take", var latency, "ms"]:
                foreach (var disk in disks is [] ? cluster.DiskIds : disks.Select(id => (uint)Integer(id)))
                {
                    cluster.SetDiskModel(disk, Number(size), Number(latency));
                }
                break;
            case ["unit", var disk]:
                cluster.PlaceUnit((uint)Integer(disk));
                break;
            case ["omit", var disk, var on]:
                cluster.Update(() =>
                    cluster.State.Inventory.Find((uint)Integer(disk)).OmittedAt = on == "on" ? cluster.State.Now : null
                );
                break;
            case ["lack", var id, var volumes]:
                cluster.UpdateMember(Integer(id), member => member.MissingVolumes = (int)Integer(volumes));
                break;
            case ["unasked", var id]:
                cluster.UpdateMember(Integer(id), member => member.IsKnownToClients = false);
                break;
            case ["requests"]:
                // Otherwise one member's answer decides all requests between two readings.
                cluster.SendClientRequests();
                break;
            case ["create", "volume"]:
                cluster.Update(() =>
                    cluster.State.Raft.ServingLeader is null || cluster.State.TryCreateVolume(_ => false)
                );
                break;
            case ["hand", "over"]:
                // Member 3 is left out, so that a fault of its metadata stays that of a follower.
                if (cluster.Leader is { } leader)
                {
                    SimulatorCommands.Execute(cluster, $"transfer {(leader == 1 ? 2 : 1)}");
                }
                break;
            case ["put", "quorum", var units]:
                cluster.State.Access.PutQuorum = (int)Integer(units);
                break;
            case ["noise", var percent]:
                cluster.State.Access.Traffic.BackgroundShare = Number(percent) / 100;
                break;
            case ["deletions", "fail", var percent]:
                cluster.State.Work.FailingShare = Number(percent) / 100;
                break;
            case ["deletions", var perSecond]:
                cluster.State.Work.DeletionsPerSecond = (int)Integer(perSecond);
                break;
            case ["blobs", var perWrite, "missing", var percent]:
                cluster.State.Access.Traffic.BlobsPerWrite = (int)Integer(perWrite);
                cluster.State.Access.Traffic.MissedShare = Number(percent) / 100;
                break;
            case ["background", var shardsPerSecond]:
                cluster.State.Access.Traffic.BackgroundShardsPerSecond = Number(shardsPerSecond);
                break;
            case ["latency", var milliseconds]:
                cluster.State.Access.Traffic.MillisecondsPerBlob = Number(milliseconds);
                break;
            case ["errors", var perSecond]:
                cluster.SetRepairErrors(Number(perSecond));
                break;
            default:
                Execute(cluster, string.Join(' ', words));
                break;
        }
    }

    private static void Do(IncidentRun run, SimulatedExporter exporter, string[] words)
    {
        switch (words)
        {
            case ["restart"]:
                exporter.Restart();
                break;
            case ["resume"]:
                exporter.Restart(hasStorage: true);
                break;
            case ["mute" or "unmute"]:
                exporter.Alerting.DeliveryFailure = words is ["mute"] ? "alertmanager:9093: refused" : null;
                break;
            case ["leave"]:
                exporter.Stop();
                run.Watchers.Remove(exporter);
                break;
            case ["join"]:
                exporter.Restart();
                run.Watchers.Add(exporter);
                break;
            case ["freeze"]:
                exporter.Freeze();
                break;
            case ["thaw"]:
                exporter.Thaw();
                break;
            case ["refuse" or "load"]:
                exporter.ConfigLoaded = words[0] == "load";
                break;
            case ["blind", var address]:
                exporter.Unreachable = address;
                break;
            case ["storage", var state]:
                exporter.StorageProblem = state == "off" ? "history.jsonl cannot be read" : null;
                break;
            case ["certificate", var days]:
                exporter.Certificate = new(IncidentRun.StartTime.AddDays(Number(days)), TimeSpan.FromDays(365));
                break;
            case ["certificate", var days, "lifetime", var lifetime]:
                exporter.Certificate = new(
                    IncidentRun.StartTime.AddDays(Number(days)),
                    TimeSpan.FromDays(Number(lifetime))
                );
                break;
            case ["forget" or "watch"]:
                exporter.Reload(watches: words[0] == "watch");
                break;
            case ["test-page"]:
                exporter.Registry.Clusters.Single().RaiseTestPage("0a1b");
                break;
            case ["retire"]:
                exporter.Retire();
                break;
            case ["watch", .. var members]:
                var all = members.Select(Integer).ToArray();
                exporter.Reload(exporter.IsSidecar ? [all[run.Watchers.IndexOf(exporter)]] : all);
                break;
            case ["rules", var version]:
                exporter.RulesVersion = version == "-" ? null : (int)Integer(version);
                break;
            case ["downgrade" or "upgrade"]:
                exporter.IsOld = words[0] == "downgrade";
                exporter.Restart();
                break;
            case ["shard", var index, var total, var clusters]:
                exporter.Share = new((int)Integer(index), (int)Integer(total), (int)Integer(clusters));
                break;
            default:
                throw new FormatException(string.Join(' ', words));
        }
    }

    private static SimulatedExporter FindExporter(IncidentRun run, string number) =>
        run.Exporters[(int)Integer(number) - 1];

    /// <summary>Sets the used fraction of a range of disks.</summary>
    private static void Use(SimulatedCluster cluster, int disks, string share, int skip = 0)
    {
        foreach (var disk in cluster.DiskIds.Skip(skip).Take(disks))
        {
            cluster.SetDiskUse(disk, Number(share));
        }
    }

    private static void Execute(SimulatedCluster cluster, string command)
    {
        var result = SimulatorCommands.Execute(cluster, command);
        // "not committed" is a valid result: like a real cluster, the simulator commits nothing without a leader.
        Assert.True(
            result.StartsWith("done", StringComparison.Ordinal)
                || result.StartsWith("not committed", StringComparison.Ordinal),
            result
        );
    }

    private static ulong Integer(string text) => ulong.Parse(text, CultureInfo.InvariantCulture);

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
