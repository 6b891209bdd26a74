namespace ClustermgrSimulator.Access;

/// <summary>The requests of simulated clients, as access services and blobnodes count them. The counters advance when
/// they are read, by the state of the cluster at that moment.</summary>
internal sealed class ClientTraffic(SimulationState state)
{
    private readonly Dictionary<string, Counters> _processes = [];

    /// <summary>Writes a second through each access service, and as many reads.</summary>
    public double PerSecond { get; set; }

    public void Restart(string host) => _processes.Remove(host);

    /// <param name="failedWrites">The share of writes that fail.</param>
    /// <param name="failedReads">The share of reads that end early, after their status 200.</param>
    public SimulatedAnswer ListAccessMetrics(string host, double failedWrites, double failedReads, AccessTraits traits)
    {
        var isSecond = traits.HasFlag(AccessTraits.Balanced) && state.Now.Second / 20 == 1;
        var counters = Advance(isSecond ? $"second {host}" : host, out var requests);
        var mistakes = traits.HasFlag(AccessTraits.Careless) ? 10 * requests : 0;
        var (limited, oversized) = state.Options.Version <= ServerVersion.V350 ? (552, 553) : (429, 400);
        Respond("access.put", 200, requests * (1 - failedWrites));
        Respond("access.put", 500, requests * failedWrites);
        Respond("access.put", 466, mistakes);
        Respond("access.put", limited, mistakes);
        Respond("access.put", oversized, mistakes);
        Respond("access.get", 200, requests + mistakes);
        counters.Add(
            $"blobstore_access_download{{cluster=\"{state.Options.ClusterId}\",reason=\"-\",way=\"StatusOKError\"}}",
            (requests * failedReads) + mistakes
        );
        var body = Encoding.UTF8.GetBytes(counters.Format());
        Respond("access.metrics", 200, 1);
        return new(200, "text/plain", body);

        void Respond(string api, int status, double count) =>
            counters.Respond(
                traits.HasFlag(AccessTraits.NoApi) ? "" : api,
                status,
                traits.HasFlag(AccessTraits.Filtered) && status == 200 ? 0 : count
            );
    }

    /// <summary>A damaged disk fails each of its ten writes a second.</summary>
    public string ListShardMetrics(SimulatedService blobnode, IEnumerable<Disk> disks)
    {
        var counters = Advance(blobnode.Host, out var requests);
        var api = state.Options.Version < ServerVersion.V350 ? "blobnode.shard" : "blobnode.shard.put";
        foreach (
            var disk in disks.Where(disk =>
                PerSecond > 0 && disk is { Status: SimulatedDiskStatus.Normal, Readonly: false }
            )
        )
        {
            var writes = 10 * requests / PerSecond;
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
        }
        return counters.Format();
    }

    private Counters Advance(string host, out double requests)
    {
        var counters = _processes.GetValueOrDefault(host) ?? (_processes[host] = new(state.Now));
        (requests, counters.At) = (PerSecond * (state.Now - counters.At).TotalSeconds, state.Now);
        return counters;
    }

    private sealed class Counters(DateTimeOffset started)
    {
        private readonly Dictionary<string, double> _series = new()
        {
            ["process_start_time_seconds"] = started.ToUnixTimeSeconds(),
        };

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

        public string Format() => string.Concat(_series.Select(series => $"{series.Key} {(long)series.Value}\n"));
    }
}
