namespace ClustermgrExporter.Storage;

internal static class AtomicFile
{
    /// <summary>Writes a file or replaces it, as a whole: a killed process leaves either the old or the new one. Where
    /// a link leads there, the link stays.</summary>
    /// <exception cref="IOException">It cannot be written, or is a device; nothing is left beside it.</exception>
    /// <exception cref="UnauthorizedAccessException">Likewise.</exception>
    public static void Write(string path, ReadOnlySpan<byte> content)
    {
        path = File.Exists(path) ? File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path : path;
        if (Path.GetFullPath(path).StartsWith("/dev/", StringComparison.Ordinal))
        {
            throw new IOException($"{path} is a device; redirect the output instead");
        }
        var beside = path + ".new";
        try
        {
            using (var file = new FileStream(beside, FileMode.Create, FileAccess.Write))
            {
                file.Write(content);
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
}
