namespace ClustermgrSimulator.Access;

[Flags]
public enum AccessTraits
{
    None = 0,

    /// <summary>The access services also serve another cluster, which receives every second blob.</summary>
    Shared = 1,

    /// <summary>The access services run an old release without /alloc and /putat.</summary>
    Old = 2,

    /// <summary>Kafka is down, so the proxies cannot queue blob deletions.</summary>
    NoKafka = 4,

    /// <summary>A gateway in front of the access services allows only /put, /get and /delete.</summary>
    Gated = 8,

    /// <summary>The access services and proxies were started before the code mode for large blobs was
    /// enabled.</summary>
    Stale = 16,

    /// <summary>Each address is a load balancer in front of two processes.</summary>
    Balanced = 32,

    /// <summary>Clients send invalid requests, cancel downloads, and read deleted blobs.</summary>
    Careless = 64,

    /// <summary>Writes, by default a third, fail for no visible reason; with Shared, in the other cluster.</summary>
    Erratic = 128,

    /// <summary>metric_config.disable_api is set, so the counters do not name the request.</summary>
    NoApi = 256,

    /// <summary>metrics_filter leaves out all responses with a status of 2xx.</summary>
    Filtered = 512,

    /// <summary>Another program with /metrics listens at each address, such as CubeFS's master.</summary>
    Foreign = 1024,

    /// <summary>Timeouts of a lossy blobnode come before the quorum of a write, so that the counters name it.</summary>
    Punishing = 2048,

    /// <summary>Kafka is hung, so deletions time out, and the access services punish their proxies.</summary>
    HungKafka = 4096,

    /// <summary>metric_config.enable_resp_duration is set.</summary>
    Timed = 8192,

    /// <summary>All writes are answered with 552, "no cluster available", as on CubeFS's branch blobstore-develop.
    /// </summary>
    NoCluster = 16384,

    /// <summary>Repair messages go to shardnodes, and fail there.</summary>
    NoShardnode = 32768,
}

/// <summary>Simulates the access services, through which clients write and read blobs, including failures observed on
/// real clusters. Not thread-safe: guarded by the cluster's lock.</summary>
internal sealed class SimulatedAccess(SimulationState state)
{
    /// <summary>The service name of access instances. clustermgr omits them from /service/list.</summary>
    public const string Service = "ACCESS";

    public const string Proxy = "PROXY";

    private const ulong MemberStream = 30;

    private static readonly TimeSpan SpacePollInterval = TimeSpan.FromSeconds(3);

    /// <summary>How long an access service can serve reads from its cache after its proxies go down.</summary>
    private static readonly TimeSpan CacheLifetime = TimeSpan.FromSeconds(20);

    private static readonly SimulatedAnswer Unexpected = SimulatedAnswer.Error(500, "Unexpected Error");

    private static readonly SimulatedAnswer Refused = new(403, "text/html", "<h1>403 Forbidden</h1>"u8.ToArray());

    /// <summary>Blobs by id. A blob without data was allocated but never written.</summary>
    private readonly Dictionary<int, StoredBlob> _blobs = [];

    private int _lastBlob = 61_000;

    private const int MaxDeletedAtOnce = 1024;

    public AccessTraits Traits { get; set; }

    public bool LacksKafka => (Traits & (AccessTraits.NoKafka | AccessTraits.HungKafka)) != 0;

    public double ErraticShare { get; set; } = 1 / 3.0;

    /// <summary>The value of code_mode_put_quorums for the cluster's code mode; null if that key is not set.</summary>
    public int? PutQuorum { get; set; }

    public ClientTraffic Traffic => field ??= new(state);

    public int BlobCount => _blobs.Values.Count(blob => blob.Data is not null);

    private ulong OtherCluster => state.Options.ClusterId + 1;

    public SimulatedAnswer Answer(SimulatedService service, SimulatedRequest request) =>
        (request.Method, request.Path) switch
        {
            (_, var path) when Traits.HasFlag(AccessTraits.Foreign) => path == "/metrics"
                ? new(200, "text/plain", "cfs_master_dataNodes_count 3\n"u8.ToArray())
                : SimulatedAnswer.UnknownPath,
            (_, not ("/put" or "/get" or "/delete")) when Traits.HasFlag(AccessTraits.Gated) => Refused,
            (_, "/put" or "/putat") when service.Fault == ProcessFault.Stranded => Unexpected,
            ("POST", "/alloc") when !Traits.HasFlag(AccessTraits.Old) => Allocate(service, request),
            ("PUT", "/putat") when !Traits.HasFlag(AccessTraits.Old) => PutAt(request),
            ("PUT", "/put") => Put(service, request),
            ("POST", "/get") => Get(service, request),
            ("POST", "/delete") => Delete(request),
            ("GET", "/metrics") => ListMetrics(service),
            ("GET", "/access/status") => CreateStatus(service),
            _ => SimulatedAnswer.UnknownPath,
        };

    private SimulatedAnswer Allocate(SimulatedService service, SimulatedRequest request)
    {
        var wanted = JsonNode.Parse(request.Body.Span)!;
        var size = (int)wanted["size"]!;
        var (blob, refusal) = Allocate(service, size, (ulong)wanted["assign_cluster_id"]!, (int)wanted["code_mode"]!);
        return refusal
            ?? SimulatedAnswer.Json(
                new JsonObject
                {
                    ["location"] = JsonNode.Parse(blob!.Location),
                    ["tokens"] = new JsonArray($"token-{blob.Id}"),
                }
            );
    }

    /// <param name="cluster">The cluster id to allocate in; 0 to let the access service choose.</param>
    /// <param name="mode">The code mode; 0 to choose it by the blob's size.</param>
    private (StoredBlob? Blob, SimulatedAnswer? Refusal) Allocate(
        SimulatedService service,
        int size,
        ulong cluster,
        int mode
    )
    {
        var id = ++_lastBlob;
        if (mode == 0)
        {
            var knowsLarge = state.LargeMode != LargeMode.Off && !Traits.HasFlag(AccessTraits.Stale);
            mode = knowsLarge && size > VolumeSet.MaxSmallBlob ? VolumeSet.LargeCodeMode : state.Options.CodeMode;
        }
        var isElsewhere =
            cluster == OtherCluster || (cluster == 0 && Traits.HasFlag(AccessTraits.Shared) && id % 2 == 0);
        if (!isElsewhere)
        {
            if (cluster == 0 && !HasSpace())
            {
                return (null, Unexpected);
            }
            if (FindDeadProxy(service) is { } proxy)
            {
                var address = new Uri(proxy.Host).Authority;
                return (
                    null,
                    CreateServerError(
                        $"Post \"http://{address}/volume/alloc\": dial tcp {address}: connect: connection refused"
                    )
                );
            }
            var isExhausted =
                mode == VolumeSet.LargeCodeMode
                && (state.LargeMode != LargeMode.On || Traits.HasFlag(AccessTraits.Stale));
            if (isExhausted || (state.Raft.ServingLeader is { } leader && state.CountAllocatable(leader) == 0))
            {
                return (null, CreateServerError("this codemode has no avaliable volume"));
            }
        }
        var volumes = state.Volumes.All.FindAll(volume => volume.CodeMode == state.Options.CodeMode);
        var first = id % Math.Max(1, volumes.Count);
        // Prefer a writable volume: real proxies quickly stop using a volume that cannot be written.
        var volume = isElsewhere
            ? null
            : volumes
                .Skip(first)
                .Concat(volumes.Take(first))
                .FirstOrDefault(candidate => candidate.IsWritable(PutQuorum))
                ?? volumes.ElementAtOrDefault(first);
        var location = new JsonObject
        {
            ["cluster_id"] = isElsewhere ? OtherCluster : state.Options.ClusterId,
            ["code_mode"] = mode,
            ["size"] = size,
            ["blob_size"] = 4 << 20,
            ["crc"] = 2_530_000_000 + id,
            ["blobs"] = new JsonArray(
                new JsonObject
                {
                    ["min_bid"] = id,
                    ["vid"] = volume?.Id ?? 1,
                    ["count"] = 1,
                }
            ),
        };
        return (_blobs[id] = new(id, location.ToJsonString(), volume), null);
    }

    private SimulatedAnswer ListMetrics(SimulatedService service)
    {
        SendTraffic(service);
        return Traffic.ListAccessMetrics(service.Host);
    }

    /// <summary>The share of writes that wait for a slow blobnode or disk. The quorum of a write spares one
    /// unit.</summary>
    public double GetSlowShare()
    {
        var slow = state
            .Services.FindAll(service => service.Fault == ProcessFault.Slow)
            .ConvertAll(service => service.Host);
        return slow.Count == 0 && !state.Inventory.Disks.Exists(disk => disk.Device.Fault == DiskFault.Slow)
            ? 0
            : state.Volumes.All.Count(volume =>
                volume.Units.Count(disk => disk.Device.Fault == DiskFault.Slow || slow.Contains(disk.Host.Url)) > 1
            ) / Math.Max(1.0, state.Volumes.All.Count);
    }

    public void SendTraffic(SimulatedService service)
    {
        var volumes = Traffic.PerSecond > 0 ? state.Volumes.All : [];
        var isServed = service is { Online: true, Fault: not (ProcessFault.Blocked or ProcessFault.Starting) };
        var isCutOff = !isServed || service.Fault == ProcessFault.Stranded || FindDeadProxy(service) is not null;
        var isKafkaHung = state.Work.IsBusy && Traits.HasFlag(AccessTraits.HungKafka);
        var writes =
            isCutOff || !HasSpace() || Traits.HasFlag(AccessTraits.NoCluster) ? 1
            : isKafkaHung && state.Options.Has(Difference.HungKafkaFailsWrites) ? 0.8
            : Traits.HasFlag(AccessTraits.Erratic) ? ErraticShare
            : GetShare(volume => !volume.IsWritable(PutQuorum));
        var reads = isCutOff ? 1 : GetShare(volume => !volume.CanRead(1 << 20));
        var (written, all) = Traffic.Send(service.Host, writes, reads, isServed);
        Traffic.Time(service.Host, Traits.HasFlag(AccessTraits.NoCluster) ? 0 : all, GetSlowShare());
        Traffic.SendMessages(
            service.Host,
            deletions: state.Work.IsBusy ? all : 0,
            repairs: written
                * Traffic.BlobsPerWrite
                * Math.Max(
                    Traffic.MissedShare,
                    GetShare(volume => !Array.TrueForAll(volume.Units, disk => disk.IsLive))
                ),
            areLost: LacksKafka || FindDeadProxy(service) is not null
        );
        foreach (
            var lossy in state.Services.Where(other =>
                written > 0 && other.Fault == ProcessFault.Lossy && Traits.HasFlag(AccessTraits.Punishing)
            )
        )
        {
            Traffic.Punish(service.Host, lossy.Host, "diskwith");
        }

        if (all > 0 && (isKafkaHung || FindDeadProxy(service) is not null))
        {
            state
                .Services.FindAll(other => other.Name == Proxy && other.Idc == service.Idc)
                .ForEach(proxy => Traffic.Punish(service.Host, proxy.Host, Proxy));
        }
        if (service is { Online: false, Fault: not ProcessFault.Hung })
        {
            Traffic.Restart(service.Host);
        }

        double GetShare(Func<Volume, bool> fails) => volumes.Count(fails) / Math.Max(1.0, volumes.Count);
    }

    private SimulatedAnswer PutAt(SimulatedRequest request) =>
        _blobs.TryGetValue((int)(request.Number("blobid") ?? 0), out var blob)
        && request.Text("token") == $"token-{blob.Id}"
            ? Store(blob, request) ?? SimulatedAnswer.Json(200, """{"hashsum":{}}""")
            : SimulatedAnswer.IllegalArguments;

    private SimulatedAnswer Put(SimulatedService service, SimulatedRequest request)
    {
        if (request.Text("size") is not { Length: > 0 })
        {
            return SimulatedAnswer.Json(400, """{"error":"args(PutArgs) field(Size) do not omit","code":"Argument"}""");
        }
        var (blob, refusal) = Allocate(service, request.Body.Length, 0, 0);
        return refusal
            ?? Store(blob!, request)
            ?? SimulatedAnswer.Json(new JsonObject { ["location"] = JsonNode.Parse(blob!.Location) });
    }

    /// <summary>Stores the blob's data. Returns an error response, or null on success.</summary>
    private SimulatedAnswer? Store(StoredBlob blob, SimulatedRequest request)
    {
        if (request.Text("size") != request.Body.Length.ToString(CultureInfo.InvariantCulture))
        {
            return SimulatedAnswer.Error(466, "access read request body");
        }
        blob.Data = request.Body.ToArray();
        return blob.Volume is { } volume && !volume.IsWritable(PutQuorum)
            ? CreateServerError($"quorum write failed (8 < 11) of blob(cid:1 vid:{volume.Id} bid:{blob.Id})")
            : null;
    }

    private SimulatedAnswer Get(SimulatedService service, SimulatedRequest request)
    {
        if (Find(JsonNode.Parse(request.Body.Span)?["location"]) is not { Data: { } data } blob)
        {
            return SimulatedAnswer.IllegalArguments;
        }
        var answer = new SimulatedAnswer(200, "application/octet-stream", data);
        return
            FindDeadProxy(service)?.OfflineSince <= state.Now - CacheLifetime
            || blob.Volume?.CanRead(data.Length) is false
            ? answer with
            {
                Delivery = Delivery.Half,
            }
            : answer;
    }

    private SimulatedAnswer Delete(SimulatedRequest request)
    {
        var locations = JsonNode.Parse(request.Body.Span)?["locations"]?.AsArray() ?? [];
        if (locations.Count > MaxDeletedAtOnce)
        {
            return SimulatedAnswer.IllegalArguments;
        }
        if (LacksKafka)
        {
            return SimulatedAnswer.Json(new JsonObject { ["failed_locations"] = locations.DeepClone() }, 226);
        }
        foreach (var blob in locations.Select(Find).OfType<StoredBlob>())
        {
            _blobs.Remove(blob.Id);
        }
        return SimulatedAnswer.Json(200, "{}");
    }

    private StoredBlob? Find(JsonNode? location) =>
        _blobs.GetValueOrDefault((int?)location?["blobs"]?[0]?["min_bid"] ?? 0) is { } blob
        && blob.Location == location!.ToJsonString()
            ? blob
            : null;

    private SimulatedAnswer CreateStatus(SimulatedService access)
    {
        JsonNode[] own = [CreateCluster(state.Options.ClusterId, HasSpace())];
        var clusters = Traits.HasFlag(AccessTraits.Shared) ? own.Append(CreateCluster(OtherCluster, true)) : own;
        var proxies = state
            .Services.FindAll(service => service is { Name: Proxy, Online: true } && service.Idc == access.Idc)
            .Select(proxy => proxy.Host);
        return SimulatedAnswer.Json(
            new JsonObject
            {
                ["config"] = new JsonObject
                {
                    ["cluster_config"] = new JsonObject { ["secret"] = "do-not-read" },
                    ["code_mode_put_quorums"] = PutQuorum is null
                        ? null
                        : new JsonObject { [$"{state.Options.CodeMode}"] = PutQuorum },
                },
                ["limit"] = new JsonObject
                {
                    ["config"] = new JsonObject
                    {
                        ["name_rps"] = Traits.HasFlag(AccessTraits.Careless) ? new JsonObject { ["put"] = 1 } : null,
                    },
                },
                ["clusters"] = new JsonArray([.. clusters]),
                ["services"] = new JsonObject
                {
                    [$"{state.Options.ClusterId}"] = new JsonObject
                    {
                        [Proxy] = new JsonArray([.. proxies.Select(host => JsonValue.Create(host))]),
                    },
                },
            }
        );
    }

    private JsonObject CreateCluster(ulong id, bool hasSpace) =>
        new()
        {
            ["region"] = "test-region",
            ["cluster_id"] = id,
            ["capacity"] = 1L << 50,
            ["available"] = hasSpace ? 1L << 40 : 0,
            ["readonly"] = state.Raft.Members.TrueForAll(state.IsReadOnly),
        };

    /// <summary>Returns a proxy in the access service's IDC if all proxies there are down, otherwise null.</summary>
    private SimulatedService? FindDeadProxy(SimulatedService service)
    {
        var proxies = state.Services.FindAll(other => other.Name == Proxy && other.Idc == service.Idc);
        return proxies.Exists(proxy => proxy is { Online: true, Fault: not ProcessFault.Blocked })
            ? null
            : proxies.FirstOrDefault();
    }

    /// <summary>Whether a randomly chosen member reports writable space. A removed member that still runs can be chosen
    /// too.</summary>
    private bool HasSpace()
    {
        var running = state.Raft.Members.FindAll(member =>
            member is { Listening: true, Hung: false, IsUnplugged: false, IsKnownToClients: true }
        );
        if (running.Count == 0)
        {
            return false;
        }
        var choice = state.CreateRandom(MemberStream, (ulong)(state.Now.Ticks / SpacePollInterval.Ticks));
        var member = running[choice.NextInt(running.Count)];
        return !state.IsReadOnly(member) && (long?)member.Space["space_stat"]?["writable_space"] > 0;
    }

    private static SimulatedAnswer CreateServerError(string error) =>
        SimulatedAnswer.Json(new JsonObject { ["error"] = error, ["code"] = "ServerError" }, 500);

    private sealed record StoredBlob(int Id, string Location, Volume? Volume)
    {
        public byte[]? Data { get; set; }
    }
}
