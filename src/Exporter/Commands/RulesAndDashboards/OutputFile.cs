using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Commands.RulesAndDashboards;

/// <summary>Writes a file that another program loads. If the write fails, the file keeps its old content.</summary>
internal static class OutputFile
{
    /// <summary>Overwrites an existing file in place. A replaced file would lose its owner and mode, and a container
    /// that mounts it would keep the old content.</summary>
    /// <exception cref="IOException">The file cannot be written, or is a device.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the file or its directory is denied.</exception>
    public static void Write(string path, byte[] content)
    {
        try
        {
            using var file = OpenExisting(path);
            if (file is null)
            {
                AtomicFile.Write(path, file => file.Write(content));
            }
            else
            {
                Overwrite(file, content);
            }
        }
        catch (ArgumentOutOfRangeException e)
        {
            throw new IOException("the file would exceed the limit on file size (ulimit -f)", e); // EFBIG
        }
    }

    public static void Overwrite(Stream file, byte[] content)
    {
        var old = new byte[file.Length];
        file.ReadExactly(old);
        try
        {
            // Write the old content first, with empty lines up to the new size. A full disk or a limit on file size
            // then strikes while the file is valid, even if the limit's signal ends the process.
            WriteFromStart(file, [.. old, .. Enumerable.Repeat((byte)'\n', Math.Max(0, content.Length - old.Length))]);
            WriteFromStart(file, content);
            file.SetLength(content.Length);
        }
        catch (Exception e) when (e is IOException or ArgumentOutOfRangeException)
        {
            file.SetLength(old.Length);
            WriteFromStart(file, old);
            throw;
        }
    }

    private static void WriteFromStart(Stream file, byte[] content)
    {
        file.Position = 0;
        file.Write(content);
    }

    private static FileStream? OpenExisting(string path)
    {
        try
        {
            return File.Exists(path) && !AtomicFile.IsDevice(path)
                ? new(path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite, 0, FileOptions.WriteThrough)
                : null;
        }
        // File.Exists is also true for a symbolic link whose target is missing.
        catch (FileNotFoundException)
        {
            return null;
        }
    }
}
