namespace ClustermgrSimulator.Access;

/// <summary>The requests of simulated clients, as access services and blobnodes count them. The counters advance when
/// they are read, by the state of the cluster at that moment.</summary>
internal sealed class ClientTraffic(SimulationState state)
{
    private const int SmallBlobBytes = 16 << 10,
        FullBlobBytes = 4 << 20;

    private readonly Dictionary<string, Counters> _processes = [];
    private readonly Dictionary<string, Clients> _clients = [];

    /// <summary>Writes a second through each access service, and as many reads.</summary>
    public double PerSecond { get; set; }

    /// <summary>The share of writes that fail even in a healthy cluster.</summary>
    public double BackgroundShare { get; set; }

    /// <summary>The blobs of each write. The blobnodes count their shards, and the access service only the
    /// request.</summary>
    public int BlobsPerWrite { get; set; } = 1;

    /// <summary>The share of blobs that miss a shard even in a healthy cluster.</summary>
    public double MissedShare { get; set; }

    /// <summary>The time that the blobnodes need to store a blob.</summary>
    public double MillisecondsPerBlob { get; set; } = 8;

    /// <summary>The shards that repairs, drops and balancing write to each blobnode in a second.</summary>
    public double BackgroundShardsPerSecond { get; set; }

    public SentRequests Total { get; private set; }

    public void Restart(string host)
    {
        _processes.Remove(host);
        _clients.GetValueOrDefault(host)?.At = state.Now;
    }

    /// <summary>Sends the requests that are due through an access service.</summary>
    /// <param name="failedWrites">The share of writes that fail.</param>
    /// <param name="failedReads">The share of reads that end early, after their status 200.</param>
    /// <param name="isServed">False if the process does not respond, and so counts nothing.</param>
    /// <returns>The number of successful writes that the process has counted, and of all writes.</returns>
    public (long Written, long All) Send(string host, double failedWrites, double failedReads, bool isServed)
    {
        var clients = _clients.GetValueOrDefault(host) ?? (_clients[host] = new() { At = state.Now });
        var share = Math.Max(failedWrites, BackgroundShare);
        var (requests, writes, reads) = clients.Advance(state.Now, PerSecond, share, failedReads);
        Total = new(
            Total.Writes + requests,
            Total.FailedWrites + (failedWrites > 0 ? writes : 0),
            Total.FailedReads + reads
        );
        if (!isServed)
        {
            return default;
        }

        var mistakes = state.Access.Traits.HasFlag(AccessTraits.Careless) ? 10 * requests : 0;
        var (limited, oversized) = state.Options.Has(Difference.LimiterAnswers552) ? (552, 553) : (429, 400);
        Respond(host, "access.put", 200, requests - writes);
        Respond(host, "access.put", state.Access.Traits.HasFlag(AccessTraits.NoCluster) ? 552 : 500, writes);
        Respond(host, "access.put", 466, mistakes);
        Respond(host, "access.put", limited, mistakes);
        Respond(host, "access.put", oversized, mistakes);
        Respond(host, "access.get", 200, requests + mistakes);
        FindAccess(host)
            .Add(
                $"blobstore_access_download{{cluster=\"{state.Options.ClusterId}\",reason=\"-\",way=\"StatusOKError\"}}",
                reads + mistakes
            );
        return (requests - writes, requests);
    }

    /// <summary>How long the writes take, and the share of each time. One write in 50 meets a busy disk.</summary>
    public (double Milliseconds, double Share)[] GetWriteTimes(double slowShare)
    {
        var usual = MillisecondsPerBlob * BlobsPerWrite;
        return [(usual, 0.98 * (1 - slowShare)), (10 * usual, 0.02 * (1 - slowShare)), (usual + 2620, slowShare)];
    }

    /// <summary>Counts the durations of that many writes, and as many reads.</summary>
    public void Time(string host, long requests, double slowShare)
    {
        var isOnBlobnodes = state.Options.Has(Difference.TimeOnBlobnodes);
        if (requests == 0 || !(isOnBlobnodes || state.Access.Traits.HasFlag(AccessTraits.Timed)))
        {
            return;
        }
        var family = isOnBlobnodes ? "blobstore_access_read_write_duration_ms" : "service_response_duration_ms";
        var labels = isOnBlobnodes ? $"cluster=\"{state.Options.ClusterId}\"" : "code=\"200\"";
        FindAccess(host)
            .Observe(
                family,
                $"api=\"{(isOnBlobnodes ? "upload_write" : "access.put")}\",{labels}",
                requests,
                GetWriteTimes(slowShare)
            );
        FindAccess(host)
            .Observe(
                family,
                $"api=\"{(isOnBlobnodes ? "download_read" : "access.get")}\",{labels}",
                requests,
                [(3 * BlobsPerWrite, 1)]
            );
    }

    /// <summary>Counts the messages that an access service hands to Kafka, through a proxy.</summary>
    public void SendMessages(string host, long deletions, double repairs, bool areLost)
    {
        Respond(host, "access.delete", areLost ? 226 : 200, deletions);
        Count("repair.msg", "-", "-", repairs);
        Count("repair.msg", SimulatedAccess.Proxy, "failed", areLost ? repairs : 0);
        Count("repair.msg", "SHARDNODE", "failed", state.Access.Traits.HasFlag(AccessTraits.NoShardnode) ? repairs : 0);
        Count("delete.msg", SimulatedAccess.Proxy, "failed", areLost ? deletions : 0);

        void Count(string action, string module, string reason, double count) =>
            FindAccess(host)
                .Add(
                    $"blobstore_access_unhealth{{action=\"{action}\",cluster=\"{state.Options.ClusterId}\",host=\"-\","
                        + $"module=\"{module}\",reason=\"{reason}\"}}",
                    count
                );
    }

    /// <summary>Counts that a blobnode or a proxy has timed out while a request needed it.</summary>
    public void Punish(string host, string process, string module) =>
        FindAccess(host)
            .Add(
                $"blobstore_access_unhealth{{action=\"punish\",cluster=\"{state.Options.ClusterId}\",host=\"{process}\","
                    + $"module=\"{module}\",reason=\"Timeout\"}}",
                1
            );

    public SimulatedAnswer ListAccessMetrics(string host)
    {
        var body = Encoding.UTF8.GetBytes(FindAccess(host).Format());
        Respond(host, "access.metrics", 200, 1);
        return new(200, "text/plain", body);
    }

    private void Respond(string host, string api, int status, long count) =>
        FindAccess(host)
            .Respond(
                state.Access.Traits.HasFlag(AccessTraits.NoApi) ? "" : api,
                status,
                state.Access.Traits.HasFlag(AccessTraits.Filtered) && status == 200 ? 0 : count
            );

    private Counters FindAccess(string host) =>
        Find(
            state.Access.Traits.HasFlag(AccessTraits.Balanced) && state.Now.Second / 20 == 1 ? $"second {host}" : host
        );

    /// <summary>A damaged disk fails each of its writes: ten a second, for clients that write one blob at a
    /// time.</summary>
    public string ListShardMetrics(SimulatedService blobnode, IEnumerable<Disk> disks)
    {
        var counters = Find(blobnode.Host);
        var seconds = (state.Now - counters.At).TotalSeconds;
        var (writes, background) = (10 * BlobsPerWrite * seconds, BackgroundShardsPerSecond * seconds);
        counters.StartedAt = state.FindBlobnode(blobnode)?.StartedAt ?? DateTimeOffset.UnixEpoch;
        counters.At = state.Now;
        var api = state.Options.Has(Difference.ShardApiWithoutVerb) ? "blobnode.shard" : "blobnode.shard.put";
        foreach (
            var disk in disks.Where(disk =>
                PerSecond > 0 && disk is { Status: SimulatedDiskStatus.Normal, Readonly: false } && !NeverResponds(disk)
            )
        )
        {
            counters.Respond(
                api,
                disk.Device.Fault switch
                {
                    DiskFault.Damaged => 500,
                    DiskFault.Stuck or DiskFault.Hung => 604,
                    _ => 200,
                },
                writes
            );
            counters.Respond(api, 604, blobnode.Fault == ProcessFault.Overloaded ? writes : 0);
            CountBytes(
                state.Options.Has(Difference.WritesHaveOwnIoType) ? "write" : "normal",
                writes * (BlobsPerWrite > 1 ? FullBlobBytes : SmallBlobBytes)
            );
        }
        counters.Respond(api, 200, background);
        CountBytes("background", background * SmallBlobBytes);
        return counters.Format();

        void CountBytes(string type, double ofBlobs) =>
            counters.Add(
                $"blobstore_blobnode_network{{api=\"put\",io_type=\"{type}\"}}",
                state.Options.Has(Difference.BytesByIoType) ? ofBlobs / state.Options.DataUnits : 0
            );
    }

    /// <summary>Writes can wait for hung metadata without limit, so no response is counted.</summary>
    private bool NeverResponds(Disk disk) =>
        disk.Device.Fault == DiskFault.Stuck && state.Options.Has(Difference.EndlessMetadataWait);

    private Counters Find(string host) => _processes.GetValueOrDefault(host) ?? (_processes[host] = new(state.Now));

    /// <summary>Turns rates into whole requests, and carries the fractions over.</summary>
    private sealed class Clients
    {
        private double _requests,
            _failedWrites,
            _failedReads;

        public DateTimeOffset At { get; set; }

        public (long Requests, long FailedWrites, long FailedReads) Advance(
            DateTimeOffset now,
            double perSecond,
            double writeShare,
            double readShare
        )
        {
            var requests = Take(ref _requests, perSecond * (now - At).TotalSeconds);
            At = now;
            return (
                requests,
                Take(ref _failedWrites, requests * writeShare),
                Take(ref _failedReads, requests * readShare)
            );
        }

        private static long Take(ref double carried, double more)
        {
            var whole = (long)((carried += more) + 1e-9);
            carried -= whole;
            return whole;
        }
    }

    private sealed class Counters(DateTimeOffset started)
    {
        private static readonly int[] Bounds = [1, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, int.MaxValue];

        private readonly Dictionary<string, double> _series = [];
        private readonly Dictionary<(string Family, string Labels), Dictionary<double, double>> _durations = [];

        public DateTimeOffset StartedAt { get; set; } = started;

        public DateTimeOffset At { get; set; } = started;

        public void Respond(string api, int status, double count) =>
            Add($"service_response_code{{api=\"{api}\",code=\"{status}\"}}", count);

        /// <summary>A series appears with its first count.</summary>
        public void Add(string series, double count)
        {
            if (count > 0)
            {
                _series[series] = _series.GetValueOrDefault(series) + count;
            }
        }

        public void Observe(string family, string labels, long requests, (double Milliseconds, double Share)[] times)
        {
            var counts = _durations.GetValueOrDefault((family, labels)) ?? (_durations[(family, labels)] = []);
            foreach (var (milliseconds, share) in times)
            {
                counts[milliseconds] = counts.GetValueOrDefault(milliseconds) + (requests * share);
            }
        }

        public string Format()
        {
            var text = new StringBuilder($"process_start_time_seconds {StartedAt.ToUnixTimeSeconds()}\n");
            foreach (var (series, count) in _series)
            {
                Write(series, count);
            }
            foreach (var ((family, labels), counts) in _durations)
            {
                foreach (var bound in Bounds)
                {
                    Write(
                        $"{family}_bucket{{{labels},le=\"{(bound == int.MaxValue ? "+Inf" : bound)}\"}}",
                        counts.Sum(time => time.Key <= bound ? (long)time.Value : 0)
                    );
                }
                Write($"{family}_sum{{{labels}}}", counts.Sum(time => time.Key * (long)time.Value));
            }
            return text.ToString();

            void Write(string series, double count) =>
                text.Append(CultureInfo.InvariantCulture, $"{series} {(long)count}\n");
        }
    }
}
