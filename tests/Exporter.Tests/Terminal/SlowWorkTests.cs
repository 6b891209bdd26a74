using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Terminal;

public sealed class SlowWorkTests
{
    [Theory]
    [InlineData(0.9)]
    [InlineData(1.1, "asking 3 members …")]
    public async Task ProgressMessageIsPrintedOnlyAfterOneSecond(double seconds, params string[] expected)
    {
        var clock = new FakeTimeProvider();
        var work = new TaskCompletionSource<int>();
        var messages = new List<string>();

        var result = SlowWork.AwaitWithNoticeAsync(work.Task, "asking 3 members …", messages.Add, clock);
        clock.Advance(TimeSpan.FromSeconds(seconds));
        work.SetResult(5);

        Assert.Equal(5, await result);
        Assert.Equal(expected, messages);
    }
}
