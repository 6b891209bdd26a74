namespace ClustermgrExporter.Tests.Support;

/// <summary>The sequence of distinct responses of one member for one path, each with the time when it first
/// occurred.</summary>
internal sealed record AnswerTimeline(string What, IReadOnlyList<(double T, string Summary)> Steps)
{
    public static AnswerTimeline Of(
        string what,
        IEnumerable<RecordedAnswer> answers,
        Func<RecordedAnswer, string> summarize
    )
    {
        var summaries = answers.OrderBy(a => a.T).Select(a => (a.T, Summary: summarize(a))).ToList();
        // Drop responses that only one poll saw. They are flickers caused by raft's CheckQuorum, which has its own
        // test.
        for (var i = summaries.Count - 2; i > 0; i--)
        {
            if (
                summaries[i - 1].Summary == summaries[i + 1].Summary
                && summaries[i].Summary != summaries[i - 1].Summary
            )
            {
                summaries.RemoveAt(i);
            }
        }
        var steps = new List<(double, string)>();
        foreach (var step in summaries)
        {
            if (steps.Count == 0 || steps[^1].Item2 != step.Summary)
            {
                steps.Add(step);
            }
        }
        return new AnswerTimeline(what, steps);
    }

    /// <summary>Asserts that the other timeline has the same steps, at the same times within the tolerance.</summary>
    public void MustBe(AnswerTimeline other, double toleranceSeconds)
    {
        Assert.True(
            Steps.Select(s => s.Summary).SequenceEqual(other.Steps.Select(s => s.Summary)),
            $"{What}\nrecorded:\n{this}\nsimulated:\n{other}"
        );
        for (var i = 0; i < Steps.Count; i++)
        {
            Assert.True(
                Math.Abs(Steps[i].T - other.Steps[i].T) <= toleranceSeconds,
                $"{What}: step {i} more than {toleranceSeconds} s apart\nrecorded:\n{this}\nsimulated:\n{other}"
            );
        }
    }

    public override string ToString() =>
        string.Join(
            '\n',
            Steps.Select(s => string.Create(CultureInfo.InvariantCulture, $"  {s.T, 6:0.00} {s.Summary}"))
        );

    /// <summary>Returns a function that summarizes a /stat response as raft role, term, leader, transferee and
    /// peers.</summary>
    public static Func<RecordedAnswer, string> Raft(ulong firstTerm) =>
        answer => Failure(answer) ?? Summary(answer, stat =>
            {
                var raft = stat.GetProperty("raft_status");
                var peers = raft.GetProperty("peers");
                var rows =
                    peers.ValueKind == JsonValueKind.Null
                        ? ["-"]
                        : peers
                            .EnumerateArray()
                            .OrderBy(p => p.GetProperty("id").GetUInt64())
                            .Select(p =>
                                $"{p.GetProperty("id")}:{p.GetProperty("state").GetString()}"
                                + (p.GetProperty("active").GetBoolean() ? "+" : "!")
                                + (p.GetProperty("paused").GetBoolean() ? "P" : "")
                            );
                return $"{Either(raft, "raft_state", "raftState").GetString()} of "
                    + $"{Either(raft, "node_id", "nodeId")} "
                    + $"term {raft.GetProperty("term").GetUInt64() - firstTerm} leader "
                    + $"{raft.GetProperty("leader")} "
                    + $"transferee {raft.GetProperty("transferee")} peers {string.Join(' ', rows)}";
            });

    /// <summary>Summarizes the disk and volume counts of a successful /stat response.</summary>
    public static string Disks(RecordedAnswer answer) => Summary(answer, stat =>
        {
            var space = stat.GetProperty("space_stat");
            var rows = space
                .GetProperty("disk_stat_infos")
                .EnumerateArray()
                .Select(row =>
                    string.Join(
                        ' ',
                        row.EnumerateObject()
                            .Where(f => !f.Name.Contains("chunk", StringComparison.Ordinal))
                            .Select(f => $"{f.Name}={f.Value}")
                    )
                );
            var volumes = stat.GetProperty("volume_stat").GetProperty("total_volume");
            return $"{string.Join(';', rows)} disks {space.GetProperty("total_disk")} volumes {volumes} "
                + (space.GetProperty("writable_space").GetInt64() > 0 ? "writable" : "not writable");
        });

    /// <summary>Summarizes a /disk/list response as the ID, status and read-only flag of each disk.</summary>
    public static string DiskList(RecordedAnswer answer) =>
        Failure(answer)
        ?? Summary(answer, page =>
            string.Join(
                ' ',
                page.GetProperty("disks")
                    .EnumerateArray()
                    .Select(d =>
                        $"{d.GetProperty("disk_id")}:{d.GetProperty("status")}"
                        + (d.GetProperty("readonly").GetBoolean() ? "R" : "")
                    )
            )
            + " marker "
            + page.GetProperty("marker")
        );

    /// <summary>Summarizes a /service/list response as the sorted service names.</summary>
    public static string Services(RecordedAnswer answer) =>
        Failure(answer)
        ?? Summary(answer, page =>
            page.GetProperty("nodes") is { ValueKind: JsonValueKind.Array } nodes
                ? string.Join(' ', nodes.EnumerateArray().Select(n => n.GetProperty("name").GetString()).Order())
                : "null"
        );

    /// <summary>Returns the status and the whole body, or the kind of failure.</summary>
    public static string Text(RecordedAnswer answer) => Failure(answer) ?? $"{answer.Status} {answer.Body}";

    private static string? Failure(RecordedAnswer answer) =>
        answer switch
        {
            { Status: 200 } => null,
            { Status: { } status } => $"{status} {answer.Body}",
            _ when answer.Error!.Contains("Refused", StringComparison.Ordinal) => "refused",
            _ => "timeout",
        };

    private static string Summary(RecordedAnswer answer, Func<JsonElement, string> summarize)
    {
        using var json = JsonDocument.Parse(answer.Body!);
        return summarize(json.RootElement);
    }

    private static JsonElement Either(JsonElement json, string name, string other) =>
        json.TryGetProperty(name, out var value) ? value : json.GetProperty(other);
}
