namespace ClustermgrExporter.Web;

/// <summary>Removes a Unix socket file left by a killed process, which would prevent binding to the same
/// path.</summary>
internal static class StaleSocket
{
    /// <summary>The Linux error ENXIO, which results from opening a socket as a file.</summary>
    private const int NoSuchDevice = 6;

    /// <summary>Deletes the file if it is a socket without a listener. Any other file stays, and binding then
    /// fails.</summary>
    /// <exception cref="UnauthorizedAccessException">The directory is not writable.</exception>
    public static void Remove(string path)
    {
        // Check the file type first, because connecting to a regular file is also refused.
        if (IsSocket(path) && HasNoListener(path))
        {
            File.Delete(path);
        }
    }

    private static bool HasNoListener(string path)
    {
        using var probe = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            probe.Connect(new UnixDomainSocketEndPoint(path));
            return false;
        }
        catch (SocketException e)
        {
            return e.SocketErrorCode == SocketError.ConnectionRefused;
        }
    }

    private static bool IsSocket(string path)
    {
        try
        {
            using var file = File.Open(path, FileMode.Open);
            return false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return e.HResult == NoSuchDevice;
        }
    }
}
