namespace ClustermgrExporter.Tests.Polling;

[Collection(nameof(MemoryTests))]
[CollectionDefinition(nameof(MemoryTests), DisableParallelization = true)]
[Trait(Tier.Name, Tier.Sweeps)]
public sealed class MemoryTests
{
    [Fact]
    public void AHundredThousandPollsLeaveMemoryFlat()
    {
        var polled = new PollingFixture();
        var polls = 0;
        // Include failures, elections and forwarded responses, so that every kind of retained state is exercised.
        polled.Members.Instead = (member, path, _) =>
        {
            if (path != "/stat")
            {
                return Task.FromResult<(int, string)?>(null);
            }
            var turn = ++polls / 300;
            if (member == "c" && turn % 5 == 1)
            {
                throw ScriptedMembers.Refused;
            }
            var leader = (turn % 2) + 1;
            var node = member == "c" && turn % 7 == 1 ? leader : member[0] - 'a' + 1;
            return Task.FromResult<(int, string)?>(
                (200, ScriptedMembers.Stat(node, leader, term: 5 + turn, commit: polls))
            );
        };
        polled.Start();
        Poll(20_000);
        var before = Settled();
        Poll(100_000);
        var grown = Settled() - before;
        Assert.True(grown < 1_000_000, $"{grown} bytes more after {polls} polls");

        void Poll(int more)
        {
            for (var end = polls + more; polls < end; )
            {
                polled.Clock.Advance(TimeSpan.FromSeconds(50));
                polled.Members.Asked.Clear(); // exclude the test's own records from the measurement
                polled.Log.Clear();
            }
        }
    }

    /// <summary>Collects garbage until the heap stops shrinking, and returns its size. Earlier tests leave connections
    /// whose finalizers, timers and cancelled requests take time to finish.</summary>
    internal static long Settled()
    {
        var last = long.MaxValue;
        while (true)
        {
            GC.Collect();
            GC.WaitForPendingFinalizers();
            var bytes = GC.GetTotalMemory(forceFullCollection: true);
            if (last - bytes < 32 << 10)
            {
                return bytes;
            }
            last = bytes;
        }
    }
}
