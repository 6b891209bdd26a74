namespace ClustermgrExporter.Tests.Hosting;

[System.Diagnostics.CodeAnalysis.SuppressMessage("Usage", "CA2201", Justification = "It stands for the runtime's.")]
public sealed class MemoryLimitTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("0", "report")]
    [InlineData("0 1 2 10 29", "report")]
    [InlineData("0 15 30", "report report exit")]
    [InlineData("0 10 40 50", "report report")]
    public void OnlyFailuresThatGoOnForHalfAMinuteEndTheProcess(string failsAt, string expected) =>
        Assert.Equal(expected, Observe([.. failsAt.Split(' ').Select(int.Parse)]));

    [Fact]
    public async Task ExpendableWorkNeverEndsTheProcess()
    {
        await Task.Yield();
        Heap.IsWorkExpendable = true;

        Assert.Equal("", Observe([0, 10, 20, 30, 40]));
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

    private static string Observe(int[] seconds)
    {
        var (time, done) = (new FakeTimeProvider(), new List<string>());
        var limit = new MemoryLimit(time, () => done.Add("report"), () => done.Add("exit"));
        foreach (var second in seconds)
        {
            time.SetUtcNow(time.Start.AddSeconds(second));
            limit.Observe(new OutOfMemoryException());
        }
        return string.Join(' ', done);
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
