namespace ClustermgrExporter.Scenarios.Replay;

/// <summary>Replays recorded members on the test's clock. A request gets the latest response that was requested by that
/// time in the recording, with its recorded latency. A recorded timeout blocks until the next recorded
/// response.</summary>
internal sealed class RecordedMembers(Recording recording, DateTimeOffset start, ManualClock clock) : HttpMessageHandler
{
    private readonly string _anyMember = recording.Members[0];

    private double Now => (clock.GetUtcNow() - start).TotalSeconds;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        Assert.Equal(HttpMethod.Get, request.Method);
        var member = request.RequestUri!.Authority;
        var path = request.RequestUri.PathAndQuery;
        // The other processes were not recorded. They refuse their probes, as behind a firewall.
        var answer = recording.Members.Contains(member) ? await AnswerAsync(member, path, ct) : null;
        if (answer is not { Refused: false })
        {
            throw new HttpRequestException(
                HttpRequestError.ConnectionError,
                "refused",
                new SocketException((int)SocketError.ConnectionRefused)
            );
        }
        var (status, body) = Adapt(path, answer);
        return new HttpResponseMessage((HttpStatusCode)status)
        {
            Content = new ByteArrayContent(Encoding.UTF8.GetBytes(body)),
        };
    }

    private async Task<RecordedAnswer> AnswerAsync(string member, string path, CancellationToken ct)
    {
        var answer = Find(member, Recorded(path));
        while (answer.TimedOut)
        {
            var next = recording.Of(member, Recorded(path)).FirstOrDefault(other => other.T > answer.T);
            if (next is null)
            {
                await clock.Delay(Timeout.InfiniteTimeSpan, ct);
            }
            answer = next!;
        }
        var quick = answer.Seconds < 0.5 && answer.T <= Now;
        var wait = quick ? answer.Seconds : answer.Done - Now;
        if (wait > 0)
        {
            await clock.Delay(TimeSpan.FromSeconds(wait), ct);
        }
        return answer;
    }

    private RecordedAnswer Find(string member, string path) =>
        recording.At(Now, member, path) ?? recording.Of(member, path)[0];

    /// <summary>Returns the path itself if it was recorded, or else a recorded path from which the response can be
    /// derived.</summary>
    private string Recorded(string path) =>
        recording.Of(_anyMember, path).Count > 0 ? path
        : path.StartsWith("/disk/", StringComparison.Ordinal) ? "/disk/list?count=200"
        : path.StartsWith("/service/", StringComparison.Ordinal) ? "/service/list"
        : "/config/get?key=disk_repair";

    /// <summary>Derives responses that were not recorded. A disk list by status is the recorded list, filtered, and its
    /// next page is empty. An unrecorded switch is unset. All registered services are live. The list of dropping disks
    /// cannot be derived, and returns 404.</summary>
    private static (int, string) Adapt(string path, RecordedAnswer answer)
    {
        if (answer.Status is not (200 or 404))
        {
            return (answer.Status!.Value, answer.Body!);
        }
        if (path is "/disk/droppinglist")
        {
            return (404, "404 page not found");
        }
        if (path.StartsWith("/service/get?name=", StringComparison.Ordinal))
        {
            return (200, Live(path["/service/get?name=".Length..], answer.Body!));
        }
        if (path.StartsWith("/disk/list?status=", StringComparison.Ordinal))
        {
            return (200, Filter(path, answer.Body!));
        }
        var key = path.StartsWith("/config/get?key=", StringComparison.Ordinal)
            ? path["/config/get?key=".Length..]
            : null;
        return key is "data_inspect" or "shard_disk_repair" or "shard_node_blob_delete"
            ? (404, """{"error":"Not Found"}""")
            : (answer.Status.Value, answer.Body!);
    }

    private static string Live(string name, string list)
    {
        var nodes = JsonElement.Parse(list).GetProperty("nodes");
        var rows =
            nodes.ValueKind == JsonValueKind.Array
                ? nodes.EnumerateArray().Where(row => row.GetProperty("name").GetString() == name)
                : [];
        return $$"""{"nodes":[{{string.Join(',', rows.Select(row => row.GetRawText()))}}]}""";
    }

    private static string Filter(string path, string body)
    {
        var status = path["/disk/list?status=".Length] - '0';
        if (path.Contains("marker=", StringComparison.Ordinal))
        {
            return """{"disks":null,"marker":8}""";
        }
        var root = JsonElement.Parse(body);
        var rows = root.GetProperty("disks") is { ValueKind: JsonValueKind.Array } disks
            ? disks
                .EnumerateArray()
                .Where(disk => disk.GetProperty("status").GetInt32() == status)
                .Select(disk => disk.GetRawText())
                .ToList()
            : [];
        return rows.Count == 0
            ? """{"disks":null,"marker":8}"""
            : $$"""{"disks":[{{string.Join(',', rows)}}],"marker":8}""";
    }
}
