namespace ClustermgrExporter.Tests.Support;

internal static class CommandClock
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(0.1);

    extension(ManualClock clock)
    {
        /// <summary>Advances the clock until the command has ended, and returns its result.</summary>
        /// <param name="atOnce">How far the clock advances without waiting for real time.</param>
        public T RunToEnd<T>(Task<T> command, TimeSpan atOnce)
        {
            for (var i = 0; i < atOnce / Step && !command.IsCompleted; i++)
            {
                clock.Advance(Step);
            }
            // A command that has moved to the thread pool, as when a probe waits for a slot, needs real time, too.
            for (var i = 0; i < 6000 && !((IAsyncResult)command).AsyncWaitHandle.WaitOne(10); i++)
            {
                clock.Advance(Step);
            }
            Assert.True(command.IsCompleted, "the command does not end");
            return command.GetAwaiter().GetResult();
        }
    }
}
