namespace ClustermgrSimulator.Http;

/// <summary>The GET endpoints of clustermgr. The member parameter is the member whose state is returned, which is the
/// leader if the request was forwarded.</summary>
internal sealed class ReadEndpoints(SimulationState state)
{
    private const ulong OrderStream = 20;
    private const int DefaultDisks = 10,
        MaxDisks = 200;

    private const int MaxBlob = 48 << 20;

    private static readonly string[] NumberParameters = ["count", "marker", "status", "disk_id", "code_mode"];

    private static readonly Dictionary<string, (string Args, string Field)> RequiredParameters = new()
    {
        ["/config/get"] = ("ConfigArgs", "Key"),
        ["/service/get"] = ("GetServiceArgs", "Name"),
        ["/volume/list"] = ("ListVolumeArgs", "Count"),
        ["/v2/volume/list"] = ("ListVolumeV2Args", "Status"),
    };

    private readonly Dictionary<ulong, ulong> _answers = [];

    /// <summary>Returns the error response for invalid query parameters, or null. clustermgr checks them before the
    /// quorum.</summary>
    public static SimulatedAnswer? Validate(SimulatedRequest request)
    {
        var error =
            RequiredParameters.TryGetValue(request.Path, out var required) && request.Text(required.Field).Length == 0
                ? $"args({required.Args}) field({required.Field}) do not omit"
            : NumberParameters.Any(name => request.Number(name) is null) ? "invalid number in the query"
            : null;
        return error is null
            ? null
            : SimulatedAnswer.Json(new JsonObject { ["error"] = error, ["code"] = "Argument" }, 400);
    }

    /// <param name="receiver">The member that received the request. Its id seeds the random order of the rows.</param>
    public SimulatedAnswer Stat(Member receiver, Member member) =>
        SimulatedAnswer.Json(StatBody.Create(state, member, CreateOrder(receiver.Id)));

    public SimulatedAnswer ConfigGet(SimulatedRequest request) =>
        request.Text("key") == "code_mode" ? SimulatedAnswer.Json(JsonValue.Create(DescribeCodeModes()))
        : request.Text("key") == "code_mode_extend" && state.Options.HasOwnCodeMode
            ? SimulatedAnswer.Json(JsonValue.Create(DescribeOwnCodeMode()))
        : state.Switches.TryGetValue(request.Text("key"), out var value) ? SimulatedAnswer.Json(JsonValue.Create(value))
        : SimulatedAnswer.Error(404, "Not Found");

    private string CodeModeName =>
        $"EC{state.Options.DataUnits}P{state.Options.DataUnits}{(state.Options.HasOwnCodeMode ? "Site" : "")}";

    private string DescribeOwnCodeMode() =>
        new JsonArray(
            new JsonObject
            {
                ["code_mode"] = state.Options.CodeMode,
                ["name"] = CodeModeName,
                ["n"] = state.Options.DataUnits,
                ["m"] = state.Options.DataUnits,
                ["l"] = 0,
                ["az_count"] = state.Options.Idcs.Count,
                ["put_quorum"] = (2 * state.Options.DataUnits) - 1,
            }
        ).ToJsonString();

    private string DescribeCodeModes()
    {
        var isAlone = state.LargeMode == LargeMode.Off;
        var small = CodeModeName;
        return $"[{Describe(small, 0, isAlone ? MaxBlob : VolumeSet.MaxSmallBlob, true)},"
            + $"{Describe("EC15P12", VolumeSet.MaxSmallBlob + 1, MaxBlob, !isAlone)}]";

        static string Describe(string name, int min, int max, bool isEnabled) =>
            $$"""{"mode_name":"{{name}}","min_size":{{min}},"max_size":{{max}},"size_ratio":0.5,"enable":{{(isEnabled ? "true" : "false")}}}""";
    }

    public SimulatedAnswer DroppingList(Member member) =>
        CreateDiskBatch(member, state.Inventory.Disks.FindAll(d => d.Dropping), 0);

    public SimulatedAnswer ServiceList() =>
        ListServices(state.Services.Where(service => service.Name != SimulatedAccess.Service && service.IsRegistered));

    public SimulatedAnswer ServiceGet(Member member, SimulatedRequest request) =>
        ListServices(
            state.Services.Where(s =>
                s.Name == request.Text("name")
                && s.IsRegistered
                && state.IsListedLive(s)
                && state.IsHeard(s.Host, member)
            )
        );

    public SimulatedAnswer JobList(SimulatedRequest request)
    {
        var waiting =
            from disk in state.Inventory.Disks
            where request.Text("prefix") == $"{SimulatedScheduler.Drop}-{disk.Id}-"
            from volume in state.Volumes.GetVolumesOn(disk).Take(1)
            where state.Volumes.IsHeld(volume, disk)
            select Describe(volume, target: null);
        var working =
            from jobs in state.Scheduler.Jobs
            where request.Text("prefix") == $"{jobs.Task}-{jobs.Disk.Id}-" && jobs.Prepared is not null
            select Describe(jobs.Prepared!.Volume, jobs.Prepared.To);
        return SimulatedAnswer.Json(new JsonObject { ["kvs"] = new JsonArray([.. waiting, .. working]) });

        static JsonObject Describe(Volume volume, Disk? target)
        {
            var job = new JsonObject
            {
                ["state"] = target is null ? 1 : 2,
                ["source_vuid"] = (ulong)volume.Id << 32,
                ["destination"] = new JsonObject { ["disk_id"] = target?.Id ?? 0, ["host"] = target?.Host.Url ?? "" },
            };
            return new() { ["value"] = Convert.ToBase64String(Encoding.UTF8.GetBytes(job.ToJsonString())) };
        }
    }

    public SimulatedAnswer UnitList(SimulatedRequest request)
    {
        var disk = request.Number("disk_id");
        var units =
            from volume in state.Volumes.All
            from unit in volume.Units.Index()
            where unit.Item.Id == disk
            select new JsonObject
            {
                ["vuid"] = GetUnitId(volume, unit.Index),
                ["disk_id"] = unit.Item.Id,
                ["total"] = Volume.Size,
                ["free"] = Volume.Size - volume.Used,
                ["used"] = volume.Used,
                ["compact"] = unit.Index < volume.CompactedUnits,
                ["host"] = "",
            };
        return SimulatedAnswer.Json(
            new JsonObject { ["volume_unit_infos"] = new JsonArray([.. units.Select(OmitEmpty)]) }
        );
    }

    public SimulatedAnswer VolumeList(Member member, SimulatedRequest request)
    {
        var most = state.Options.Has(Difference.SmallVolumeBatches) ? 500 : 2000;
        var count = (int)Math.Min(request.Number("count")!.Value, most);
        var marker = request.Number("marker");
        var page = state.Volumes.All.Where(v => v.Id > marker).Take(count).ToList();
        return CreateVolumeBatch(member, page, page.LastOrDefault()?.Id ?? 0);
    }

    public SimulatedAnswer VolumeListV2(Member member, SimulatedRequest request)
    {
        var status = (VolumeStatus)request.Number("status")!.Value;
        return status == VolumeStatus.Idle ? SimulatedAnswer.Error(931, "not support idle status")
            : !Enum.IsDefined(status) ? SimulatedAnswer.IllegalArguments
            : CreateVolumeBatch(member, state.Volumes.All.FindAll(v => v.Status == status), 0);
    }

    public SimulatedAnswer DiskList(Member member, List<Disk> disks, SimulatedRequest request)
    {
        var status = request.Number("status");
        var idc = request.Text("idc");
        var host = request.Text("host");
        var marker = request.Number("marker");
        if ((marker != 0 && !disks.Exists(d => d.Id == marker)) || (request.Text("rack").Length > 0 && idc.Length == 0))
        {
            return SimulatedAnswer.IllegalArguments;
        }
        var count = request.Number("count") is > 0 and var some ? (int)Math.Min(some, MaxDisks) : DefaultDisks;
        var found = disks.Where(d =>
            d.Id == marker
            || (
                (status == 0 || (int)d.Status == status)
                && (idc.Length == 0 || d.Host.Idc == idc)
                && (host.Length == 0 || d.Host.Url == host)
            )
        );
        // With a filter, clustermgr reads an index whose keys sort as text, so disk 10 comes before disk 9.
        var ordered =
            status != 0 || idc.Length > 0 || host.Length > 0
                ? found.OrderBy(d => d.Id.ToString(CultureInfo.InvariantCulture), StringComparer.Ordinal)
                : found;
        var page = ordered.SkipWhile(d => marker != 0 && d.Id != marker).Skip(marker == 0 ? 0 : 1).Take(count).ToList();
        return CreateDiskBatch(member, page, page.LastOrDefault()?.Id ?? 0);
    }

    private SimulatedAnswer CreateDiskBatch(Member member, List<Disk> disks, ulong marker)
    {
        state.Inventory.FillTo(state.Now);
        // For an empty result, v3.3 was observed to return an empty list, and master null.
        var isNull = disks.Count == 0 && state.Options.Has(Difference.NullDiskLists);
        return SimulatedAnswer.Json(
            new JsonObject
            {
                ["disks"] = isNull ? null : new JsonArray([.. disks.Select(disk => CreateDisk(member, disk))]),
                ["marker"] = marker,
            }
        );
    }

    private JsonObject CreateDisk(Member member, Disk disk)
    {
        // Until its first heartbeat arrives, a restarted member lists a disk as it was registered: empty.
        var isHeard =
            state.Now >= disk.Host.GetNextHeartbeat(member.StartedAt, state.Options.Timings.HeartbeatInterval);

        return new JsonObject
        {
            ["cluster_id"] = state.Options.ClusterId,
            ["idc"] = disk.Host.Idc,
            ["rack"] = disk.Host.Rack,
            ["host"] = disk.Host.Url,
            ["path"] = disk.Path,
            ["status"] = (int)disk.Status,
            ["readonly"] = disk.Readonly,
            ["create_time"] = disk.CreatedAt.UtcDateTime,
            ["last_update_time"] = disk.CreatedAt.UtcDateTime, // does not move when the status changes
            ["disk_set_id"] = state.Options.Has(Difference.DiskSets) ? 2 : null,
            ["node_id"] = state.Options.Has(Difference.DiskSets) ? disk.NodeId : null,
            ["disk_id"] = disk.Id,
            ["used"] = isHeard ? disk.Used : 0,
            ["free"] = isHeard ? disk.Free : disk.Size,
            ["size"] = disk.Size,
            ["max_chunk_cnt"] = disk.MaxChunks,
            ["free_chunk_cnt"] = isHeard ? disk.FreeChunks : disk.MaxChunks,
            ["used_chunk_cnt"] = isHeard ? disk.UsedChunks : 0,
            ["oversold_free_chunk_cnt"] = state.Options.Has(Difference.OversoldChunks) ? 0 : null,
        }.OmitNulls();
    }

    /// <summary>Builds a page of volumes. Without volumes, clustermgr returns 200 with no body and no content
    /// type.</summary>
    private SimulatedAnswer CreateVolumeBatch(Member member, List<Volume> volumes, ulong marker)
    {
        if (volumes.Count == 0)
        {
            return SimulatedAnswer.Empty(200);
        }
        var isExpired = state.GetExpiryTest(member);
        var rows = volumes.Select(volume => new JsonObject
        {
            ["units"] = new JsonArray([.. volume.Units.Select((disk, i) => CreateUnit(volume, disk, i))]),
            ["vid"] = volume.Id,
            ["code_mode"] = volume.CodeMode,
            ["status"] = (int)volume.Status,
            ["health_score"] = volume.GetHealthScore(isExpired),
            ["total"] = Volume.Size,
            ["free"] = Volume.Size - volume.Used,
            ["used"] = volume.Used,
            ["create_by_node_id"] = 1,
        });
        return SimulatedAnswer.Json(
            new JsonObject { ["volumes"] = new JsonArray([.. rows.Select(OmitEmpty)]), ["marker"] = marker }
        );

        static JsonObject CreateUnit(Volume volume, Disk disk, int index) =>
            new()
            {
                ["vuid"] = GetUnitId(volume, index),
                ["disk_id"] = disk.Id,
                ["host"] = disk.Host.FormerUrl ?? disk.Host.Url,
            };
    }

    /// <summary>Since June 2026, volumes and units are protocol buffers, whose JSON leaves out empty values.</summary>
    private JsonObject OmitEmpty(JsonObject row) =>
        !state.Options.Has(Difference.ProtobufVolumes)
            ? row
            : new(
                from entry in row
                where entry.Value!.ToJsonString() is not ("0" or "false" or "\"\"")
                select KeyValuePair.Create(entry.Key, (JsonNode?)entry.Value!.DeepClone())
            );

    private SimulatedAnswer ListServices(IEnumerable<SimulatedService> services)
    {
        // clustermgr keeps services in a Go map: service names come in random order, their instances in stable order.
        var byName = CreateOrder(0).Shuffle(services.GroupBy(s => s.Name));
        var nodes = byName
            .SelectMany(group => group)
            .Select(service => new JsonObject
            {
                ["cluster_id"] = state.Options.ClusterId,
                ["name"] = service.Name,
                ["host"] = service.Host,
                ["idc"] = service.Idc,
            });
        return SimulatedAnswer.Json(
            new JsonObject { ["nodes"] = byName.Length == 0 ? null : new JsonArray([.. nodes]) }
        );
    }

    private RandomSource CreateOrder(ulong receiver) =>
        state.CreateRandom(OrderStream + receiver, _answers[receiver] = _answers.GetValueOrDefault(receiver) + 1);

    private static ulong GetUnitId(Volume volume, int index) => ((ulong)volume.Id << 32) | ((ulong)index << 24) | 1;
}
