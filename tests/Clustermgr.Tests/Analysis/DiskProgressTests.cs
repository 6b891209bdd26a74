namespace Clustermgr.Tests.Analysis;

/// <summary>Progress, rate and remaining time of a disk repair or drop.</summary>
public sealed class DiskProgressTests
{
    private static readonly DateTimeOffset StartTime = new(2026, 11, 30, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void RemainingTimeIsUnknownUntilARateIsObserved()
    {
        var disk = After(null, 0, 90);
        Assert.Null(disk.EstimateRemaining());
        disk = After(disk, 30, 87);
        Assert.Null(disk.EstimateRemaining()); // one step is not enough for a rate
        disk = After(disk, 60, 84);
        Assert.Equal(0.1, disk.GetRate());
        Assert.Equal(TimeSpan.FromSeconds(840), disk.EstimateRemaining());
    }

    [Fact]
    public void RateExcludesTheWaitBeforeTheFirstUnitMoves()
    {
        var waits = After(After(null, 0, 240), 240, 240);

        var moves = After(After(waits, 270, 210), 300, 180);

        Assert.Equal(TimeSpan.FromMinutes(3), moves.EstimateRemaining());
    }

    [Fact]
    public void RateFallsAndRemainingTimeGrowsWhileARepairIsStalled()
    {
        var disk = After(After(After(null, 0, 90), 30, 87), 60, 84);
        var stalled = After(disk, 600, 84);
        Assert.Equal(At(60), stalled.AdvancedAt);
        Assert.Equal(0.01, stalled.GetRate());
        Assert.Equal(TimeSpan.FromSeconds(8400), stalled.EstimateRemaining());
    }

    [Fact]
    public void EmptyDiskIsDoneAndHasNoRemainingTime()
    {
        var disk = After(After(After(null, 0, 4), 60, 2), 120, 0);
        Assert.True(disk.IsDone);
        Assert.Equal((4, 4), (disk.Total, disk.Done));
        Assert.Null(disk.EstimateRemaining());
    }

    [Fact]
    public void ProgressRestartsWhenUnitsIncreaseOrTheTaskChanges()
    {
        var disk = After(After(null, 0, 50), 30, 97);
        Assert.Equal((97, 0, At(30)), (disk.Total, disk.Done, disk.AdvancedAt));
        Assert.Single(disk.Marks);
        Assert.Equal(At(60), DiskProgress.Update(disk, 5, "disk_drop", 60, At(60)).AdvancedAt);
    }

    [Fact]
    public void RateCoversTheLastHourWithABoundedNumberOfSamples()
    {
        DiskProgress? disk = null;
        for (var i = 0; i <= 200; i++)
        {
            disk = After(disk, i * 60, 1_000_000 - (i < 100 ? i : 100 + ((i - 100) * 10)));
        }
        Assert.InRange(disk!.Marks.Length, 3, 33);
        Assert.Equal(10 / 60.0, disk.GetRate()!.Value, 3);
    }

    /// <summary>Recordings of a real cluster that dropped two disks. While the second disk waits, the scheduler reports
    /// it as done.</summary>
    [Theory]
    [InlineData("drop-two-disks", "0/2 1/2 2/2", "0/3 1/3 2/3 3/3")]
    [InlineData("v3.5-drop-two-disks", "0/2 1/2 2/2", "0/2 1/2 2/2")]
    public void ProgressOfARecordedDiskDropIsTrackedToCompletion(string recording, string first, string second)
    {
        Assert.Equal(first, Follow(recording, 4));
        Assert.Equal(second, Follow(recording, 7));
    }

    /// <returns>The distinct "moved/total" values, separated by spaces.</returns>
    private static string Follow(string recording, ulong disk)
    {
        var seen = new List<string>();
        DiskProgress? progress = null;
        var path = $"clustermgr /volume/unit/list?disk_id={disk}";
        foreach (
            var line in File.ReadLines(
                Path.Combine(AppContext.BaseDirectory, $"Recordings/scheduler/{recording}.jsonl")
            )
        )
        {
            using var json = JsonDocument.Parse(line);
            var row = json.RootElement;
            if (!row.TryGetProperty("path", out var asked) || asked.GetString() != path)
            {
                continue;
            }
            using var body = JsonDocument.Parse(row.GetProperty("body").GetString()!);
            var left = body.RootElement.GetProperty("volume_unit_infos").GetArrayLength();
            progress = DiskProgress.Update(progress, disk, "disk_drop", left, At(row.GetProperty("t").GetDouble()));
            seen.Add($"{progress.Done}/{progress.Total}");
        }
        return string.Join(' ', seen.Distinct());
    }

    private static DateTimeOffset At(double seconds) => StartTime + TimeSpan.FromSeconds(seconds);

    private static DiskProgress After(DiskProgress? before, double seconds, long left) =>
        DiskProgress.Update(before, 5, "disk_repair", left, At(seconds));
}
