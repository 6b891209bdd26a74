using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Compares the computed client status with recordings of faults in a real cluster, during which a client in
/// IDC z0 wrote and read every half second.</summary>
public sealed class RecordedClientsTests
{
    /// <summary>Seconds after an injected fault in which the computed status may differ from the client's
    /// results.</summary>
    private const double Change = 60;

    private const string Proxy = "http://127.0.0.1:33401",
        OtherProxy = "http://127.0.0.1:33402";

    [Theory]
    [InlineData("proxies-of-an-idc-dead")]
    [InlineData("host-dead")]
    [InlineData("idc-dead")]
    [InlineData("quorum-lost")]
    [InlineData("follower-cut-off")]
    [InlineData("removed-member")]
    [InlineData("member-hangs")]
    public void ComputedClientStatusMatchesTheResultsOfARecordedClient(string recording)
    {
        var rows = Read(recording);
        var events = rows.Where(row => row.Event is not null).Select(row => row.At).ToList();
        var verdicts = ComputeVerdicts(rows);
        var compared = 0;
        for (var at = Change; at <= rows[^1].At; at++)
        {
            if (events.Exists(change => change > at - Change && change <= at))
            {
                continue;
            }
            // Skip times when the status has just changed: the access service polls every 3 s, so clients see a change
            // later than the exporter.
            if (
                verdicts
                    .Where(sample => sample.At > at - 4 && sample.At <= at)
                    .Select(sample => sample.Verdict)
                    .Distinct()
                    .ToList()
                is not [var (writes, reads)]
            )
            {
                continue;
            }
            compared++;
            Compare("PUT", writes, at);
            Compare("GET", reads, at);
        }
        Assert.InRange(compared, 20, 300);

        void Compare(string request, ClientCan verdict, double at)
        {
            var changes = rows.Where(row => row.Request == request && row.At <= at).ToList();
            // Find where the current series of alternating successes and failures began.
            var first = changes.Count - 1;
            while (first > 1 && changes[first].At - changes[first - 1].At < Change)
            {
                first--;
            }
            var isSteady = at - changes[^1].At >= Change;
            if (!isSteady && (at - changes[first].At < Change || changes.Count - first < 3))
            {
                return;
            }
            var got =
                !isSteady ? ClientCan.Sometimes
                : changes[^1].Ok ? ClientCan.Yes
                : ClientCan.No;
            Assert.True(verdict == got, $"{recording}, {at} s: {request} {got}, the verdict is {verdict}");
        }
    }

    /// <summary>Computes, for each second, whether a client in z0 can write and read.</summary>
    private static List<(double At, (ClientCan Writes, ClientCan Reads) Verdict)> ComputeVerdicts(List<Row> rows)
    {
        var snapshot = Of("33001", "33002", "33003");
        var verdicts = new List<(double, (ClientCan, ClientCan))>();
        var last = new Dictionary<string, Row>();
        for (var at = 0.0; at <= rows[^1].At; at++)
        {
            foreach (var row in rows.Where(row => row.At >= at && row.At < at + 1))
            {
                snapshot = ApplyRow(snapshot, row);
                if (row.Path == "/stat")
                {
                    last[row.Member] = row;
                }
            }
            // The recording omits unchanged responses, so repeat the last response of each member.
            snapshot = last.Values.Aggregate(snapshot, (before, row) => ApplyRow(before, row with { At = at + 1 }));
            var writes = new ClusterAnalysis(snapshot).Clients.ForAlerts.Writes!;
            var lacksProxy = writes.Obstacle == WriteObstacle.Proxies && writes.Where.Contains("z0");
            verdicts.Add((at + 1, lacksProxy ? (ClientCan.No, ClientCan.No) : (writes.Answer, ClientCan.Yes)));
        }
        return verdicts;
    }

    private static ClusterSnapshot ApplyRow(ClusterSnapshot snapshot, Row row)
    {
        var at = Start.AddSeconds(row.At);
        if (row.Event is not null)
        {
            // The recording contains no probes of the proxies, so derive their results from the kill and start events.
            return row.Event is "kill p1" or "start p1"
                ? snapshot
                    .Reaching("z0")
                    .Probed(
                        at,
                        (Proxy, row.Event == "kill p1" ? ProbeOutcome.Refused : ProbeOutcome.Answers),
                        (OtherProxy, ProbeOutcome.Answers)
                    )
                : snapshot;
        }
        if (row.Path == "/stat")
        {
            var index = row.Member[^1] - '1';
            return row.Body is null
                ? snapshot.Fails(index, Outcome.Refused, row.At)
                : snapshot.Says(index, StatParser.Parse(row.Body).Result!, row.At);
        }
        if (row.Body is null)
        {
            return snapshot;
        }
        if (row.Path.StartsWith("/volume/list", StringComparison.Ordinal))
        {
            var volumes = VolumeBatchParser.Parse(row.Body).Result!;
            return snapshot with
            {
                CodeModes = new([new(CodeMode.Find("EC6P6"), 0, long.MaxValue)]),
                VolumeStock = VolumeStock.Create(at).Add(volumes, CodeModePolicies.None, at) with { IsWhole = true },
            };
        }
        if (row.Path.EndsWith("=PROXY", StringComparison.Ordinal))
        {
            var live = ServiceListParser.Parse(row.Body).Result!;
            return snapshot.Apply(ServiceRecord.Create(ServiceRecord.Proxy, live.Instances, live, at));
        }
        return snapshot;
    }

    private static List<Row> Read(string recording) =>
        [
            .. File.ReadLines(Path.Combine(AppContext.BaseDirectory, $"Recordings/clients/{recording}.jsonl"))
                .Select(Row.Parse)
                .OrderBy(row => row.At),
        ];

    private sealed record Row(double At)
    {
        public string? Event { get; private init; }

        /// <summary>The client's request, "PUT" or "GET"; null in rows that are not client results.</summary>
        public string? Request { get; private init; }

        public bool Ok { get; private init; }

        public string Member { get; private init; } = "";

        public string Path { get; private init; } = "";

        public byte[]? Body { get; private init; }

        public static Row Parse(string line)
        {
            using var json = JsonDocument.Parse(line);
            var row = json.RootElement;
            var at = new Row(row.GetProperty("t").GetDouble());
            if (row.TryGetProperty("event", out var what))
            {
                return at with { Event = what.GetString() };
            }
            if (row.TryGetProperty("client", out var request))
            {
                return at with { Request = request.GetString(), Ok = row.GetProperty("ok").GetBoolean() };
            }
            var body = row.GetProperty("body");
            return at with
            {
                Member = row.GetProperty("member").GetString()!,
                Path = row.GetProperty("path").GetString()!,
                Body = body.ValueKind == JsonValueKind.Object ? Encoding.UTF8.GetBytes(body.GetRawText()) : null,
            };
        }
    }
}
