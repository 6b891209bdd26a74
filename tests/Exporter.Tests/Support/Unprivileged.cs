using System.Runtime.InteropServices;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Makes the permissions of files apply to a test that runs as root.</summary>
internal static class Unprivileged
{
    private const uint CapabilityVersion3 = 0x20080522;

    /// <summary>Linux keeps capabilities for each thread, so the function gets a thread without them.</summary>
    public static Task<T> RunAsync<T>(Func<T> function) =>
        Task.Factory.StartNew(
            () =>
            {
                if (Environment.IsPrivilegedProcess)
                {
                    Assert.Equal(0, SetCapabilities(header: [CapabilityVersion3, 0], sets: new uint[6]));
                }
                return function();
            },
            TestContext.Current.CancellationToken,
            TaskCreationOptions.LongRunning | TaskCreationOptions.RunContinuationsAsynchronously,
            TaskScheduler.Default
        );

    [DllImport("libc", EntryPoint = "capset")]
    private static extern int SetCapabilities(uint[] header, uint[] sets);
}
