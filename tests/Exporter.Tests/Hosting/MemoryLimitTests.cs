namespace ClustermgrExporter.Tests.Hosting;

[System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "CA2201", Justification = "It stands for the runtime's.")]
public sealed class MemoryLimitTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(new[] { 0 }, false, "report")]
    [InlineData(new[] { 0, 1, 2, 19 }, false, "report")]
    [InlineData(new[] { 0, 45 }, false, "report report")]
    [InlineData(new[] { 0, 10, 20, 29 }, false, "report exit at 30")]
    [InlineData(new[] { 0 }, true, "report exit at 30")]
    [InlineData(new int[0], true, "")]
    public void OnlyAShortageThatLastsHalfAMinuteEndsTheProcess(int[] failsAt, bool isHeapFull, string expected) =>
        Assert.Equal(expected, Watch(failsAt, isHeapFull));

    [Fact]
    public async Task ExpendableWorkNeverEndsTheProcess()
    {
        await Task.Yield();
        Heap.IsWorkExpendable = true;

        Assert.Equal("", Watch([0, 10, 20, 29], isHeapFull: true));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void LackOfMemoryMarksNoHealthyMemberAsDownAndPollingGoesOn(bool whileConnecting)
    {
        var polled = new PollingFixture();
        polled.Start().Run(6);
        var healthy = polled.Members.Instead;
        Exception full = new OutOfMemoryException();

        polled.Members.Instead = (_, _, _) => throw (whileConnecting ? new HttpRequestException("", full) : full);
        polled.Run(20);

        Assert.All(polled.Analysis.Snapshot.Members, member => Assert.True(member.Up));
        var before = polled.Analysis.Snapshot.At;
        polled.Members.Instead = healthy;
        polled.Run(6);
        Assert.True(polled.Analysis.Snapshot.At > before);
    }

    [Fact]
    public async Task AHugeAnswerThatExhaustsTheHeapFailsItsPollAlone()
    {
        using var body = new ExhaustingStream(new byte[1 << 20]);
        using var http = new StreamHandler(200, body);
        var client = new ClustermgrClient(
            http,
            new(new("http://a:9998"), null, TimeSpan.FromMinutes(5), 8 << 20),
            TimeProvider.System
        );

        var answer = await client.GetStatAsync(Ct);

        Assert.Equal((Outcome.TooLarge, true, false), (answer.Outcome, body.WasExpendable, Heap.IsWorkExpendable));
    }

    private static string Watch(int[] failsAt, bool isHeapFull)
    {
        var (now, done) = (-1, new List<string>());
        var limit = new MemoryLimit(() => done.Add("report"));
        while (now < 120 && !limit.KeepsFailing(Wait, () => isHeapFull))
        {
            Wait(1);
        }
        return string.Join(' ', now < 120 ? [.. done, $"exit at {now}"] : done);

        void Wait(int seconds)
        {
            for (var i = 0; i < seconds; i++)
            {
                if (failsAt.Contains(++now))
                {
                    limit.Observe(new OutOfMemoryException());
                }
            }
        }
    }

    /// <summary>Runs out of memory after its content.</summary>
    private sealed class ExhaustingStream(byte[] head) : MemoryStream(head)
    {
        public bool WasExpendable { get; private set; }

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            WasExpendable = Heap.IsWorkExpendable;
            return Position < Length ? base.ReadAsync(buffer, cancellationToken) : throw new OutOfMemoryException();
        }
    }
}
