namespace ClustermgrExporter.Terminal;

internal static class SlowWork
{
    private static readonly TimeSpan NoticeDelay = TimeSpan.FromSeconds(1);

    /// <summary>Awaits the work, and prints the text once if the work takes longer than a second.</summary>
    public static async Task<T> AwaitWithNoticeAsync<T>(
        Task<T> work,
        string text,
        Action<string> print,
        TimeProvider time
    )
    {
        using var ended = new CancellationTokenSource();
        if (await Task.WhenAny(work, Task.Delay(NoticeDelay, time, ended.Token)) != work)
        {
            print(text);
        }
        await ended.CancelAsync();
        return await work;
    }
}
