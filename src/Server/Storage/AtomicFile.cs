namespace ClustermgrExporter.Storage;

internal static class AtomicFile
{
    /// <summary>Creates or replaces a file atomically: a crash leaves either the old or the new content. If the path is
    /// a symbolic link, its target is replaced. The temporary file is removed on failure.</summary>
    /// <exception cref="IOException">The file cannot be written, or is a device.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the file or its directory is denied.</exception>
    public static void Write(string path, Action<Stream> write)
    {
        if (IsDevice(path))
        {
            throw new IOException($"{path} is a device; redirect the output instead");
        }
        path = Resolve(path);
        var beside = path + ".new";
        try
        {
            using (
                var file = new FileStream(
                    beside,
                    FileMode.Create,
                    FileAccess.Write,
                    FileShare.Read,
                    bufferSize: 1 << 16
                )
            )
            {
                write(file);
                file.Flush(flushToDisk: true);
            }
            File.Move(beside, path, overwrite: true);
        }
        catch when (File.Exists(beside))
        {
            File.Delete(beside);
            throw;
        }
    }

    /// <summary>Also true for /dev/stdout, which is a link to a terminal, a file, or a pipe in /proc.
    /// /dev/shm holds ordinary files.</summary>
    public static bool IsDevice(string path) =>
        ((string[])[path, Resolve(path)]).Any(name =>
            Path.GetFullPath(name).Split('/') is ["", "dev" or "proc", not "shm", ..]
        );

    private static string Resolve(string path) =>
        File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path : path;
}
