using System.Runtime.InteropServices;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>Saves memory: by default, glibc retains the freed buffers of response compression for each thread (8
/// MiB).</summary>
internal static partial class CompressionBuffers
{
    private const int MmapThreshold = -3;
    private const int LargeBuffer = 64 * 1024;

    /// <summary>Lowers glibc's mmap threshold, so that large buffers go back to the OS when they are freed.</summary>
    public static void Return()
    {
        try
        {
            _ = SetMallocOption(MmapThreshold, LargeBuffer);
        }
        catch (Exception e) when (e is DllNotFoundException or EntryPointNotFoundException)
        {
            // The C library is not glibc, so there is nothing to tune.
        }
    }

    [LibraryImport("libc", EntryPoint = "mallopt")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetMallocOption(int option, int value);
}
