using System.Runtime.InteropServices;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>By default glibc keeps, for each thread, the buffers with which it has compressed a page: 8 MiB.</summary>
internal static partial class CompressionBuffers
{
    private const int MmapThreshold = -3;
    private const int LargeBuffer = 64 * 1024;

    /// <summary>Makes glibc return large buffers when they are freed.</summary>
    public static void Return()
    {
        try
        {
            _ = SetMallocOption(MmapThreshold, LargeBuffer);
        }
        catch (Exception e) when (e is DllNotFoundException or EntryPointNotFoundException)
        {
            // another C library
        }
    }

    [LibraryImport("libc", EntryPoint = "mallopt")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetMallocOption(int option, int value);
}
