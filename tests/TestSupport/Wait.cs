using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Polls until a condition that depends on other threads becomes true.</summary>
public static class Wait
{
    /// <summary>The timeout is generous, because only a failing test waits this long.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(10);

    /// <param name="meanwhile">Runs after each failed check, for example to advance a clock.</param>
    public static Task UntilAsync(
        Func<bool> holds,
        Action? meanwhile = null,
        [CallerArgumentExpression(nameof(holds))] string what = ""
    ) => UntilAsync(() => Task.FromResult(holds()), meanwhile, what);

    /// <inheritdoc cref="UntilAsync(Func{bool}, Action, string)"/>
    public static async Task UntilAsync(
        Func<Task<bool>> holds,
        Action? meanwhile = null,
        [CallerArgumentExpression(nameof(holds))] string what = ""
    )
    {
        var waited = Stopwatch.StartNew();
        while (!await holds())
        {
            Assert.True(waited.Elapsed < MaxWait, $"timed out waiting for {what}");
            meanwhile?.Invoke();
            await Task.Delay(Pause);
        }
    }
}
