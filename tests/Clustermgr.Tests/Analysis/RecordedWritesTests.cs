using static ClustermgrExporter.Tests.Support.Cluster;

namespace Clustermgr.Tests.Analysis;

/// <summary>Replays recorded faults of real clusters. Each expected value is a time in seconds and the write status
/// from then on.</summary>
public sealed class RecordedWritesTests
{
    [Theory]
    [InlineData("follower-cut-off", "0 yes", "48 intermittently: 28003 is partitioned from the other members")]
    [InlineData(
        "follower-cut-off-then-stopped",
        "0 intermittently: 28003 is partitioned from the other members",
        "2 no: recovering: clustermgr refreshes disk status within 5 minutes",
        "26 yes"
    )]
    [InlineData(
        "one-host-of-each-idc",
        "0 yes",
        "42 no: too few live hosts in z1",
        "52 no: too few live hosts in z0, z1, z2"
    )]
    [InlineData("idc-dead", "0 yes", "90 no: no volume can be allocated without the expired disks in z1")]
    public void WriteStatusFollowsTheRecordedMemberResponses(string recording, params string[] expected) =>
        Assert.Equal(expected, Replay(recording));

    private static List<string> Replay(string recording)
    {
        var snapshot = Of("", "", "");
        var (verdicts, snapshots) = (new List<string>(), new List<ClusterSnapshot>());
        foreach (var moment in Read(recording).GroupBy(answer => answer.At))
        {
            foreach (var (at, member, body) in moment)
            {
                var index = member[^1] - '1';
                snapshot = snapshot with
                {
                    Members = snapshot.Members.SetItem(index, snapshot.Members[index] with { Name = member }),
                };
                snapshot = body is null
                    ? snapshot.Fails(index, Outcome.Refused, at)
                    : snapshot.Says(index, StatParser.Parse(Encoding.UTF8.GetBytes(body)).Result!, at);
            }
            snapshots.Add(snapshot);
            var verdict = Track(snapshots).Clients.ForAlerts.Writes!.Describe();
            if (verdicts.Count == 0 || verdicts[^1].Split(' ', 2)[1] != verdict)
            {
                verdicts.Add($"{moment.Key:0} {verdict}");
            }
        }
        return verdicts;
    }

    private static IEnumerable<(double At, string Member, string? Body)> Read(string recording)
    {
        foreach (
            var line in File.ReadLines(Path.Combine(AppContext.BaseDirectory, $"Recordings/idc/{recording}.jsonl"))
        )
        {
            using var json = JsonDocument.Parse(line);
            var row = json.RootElement;
            var body = row.GetProperty("body");
            yield return (
                row.GetProperty("t").GetDouble(),
                row.GetProperty("member").GetString()!.Split(':')[1],
                body.ValueKind == JsonValueKind.Object ? body.GetRawText() : null
            );
        }
    }
}
