namespace Clustermgr.Configuration;

/// <summary>The contents of a text file. If it cannot be read, Text is null and Problem has the reason, such as "no
/// such file".</summary>
public readonly record struct FileText(string? Text, string Problem, bool IsWorldReadable)
{
    public const string Denied = "permission denied";

    private static readonly UTF8Encoding StrictUtf8 = new(false, throwOnInvalidBytes: true);

    /// <param name="latin1">True to accept any byte, since a PEM file may have comments in any encoding.</param>
    public static FileText Read(string path, int maxBytes, bool latin1 = false)
    {
        try
        {
            if (path.Contains('\0'))
            {
                return FromProblem("a file name cannot contain a NUL character");
            }
            if (Directory.Exists(path))
            {
                return FromProblem("is a directory, not a file");
            }
            const FileShare Share = FileShare.ReadWrite | FileShare.Delete;
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, Share);
            // Check permissions on the open handle: a mounted Kubernetes secret is a symlink, whose target matters.
            var readByAll =
                !OperatingSystem.IsWindows()
                && (File.GetUnixFileMode(file.SafeFileHandle) & UnixFileMode.OtherRead) != 0;
            return ReadAllBytes(file, maxBytes) is { } bytes
                ? Decode(bytes, latin1 ? Encoding.Latin1 : StrictUtf8) with
                {
                    IsWorldReadable = readByAll,
                }
                : FromProblem($"is larger than {maxBytes / 1024} KiB");
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            return FromProblem(DescribeReason(e));
        }
    }

    /// <summary>Returns null if the file exceeds the limit. Does not use Length, which a pipe lacks.</summary>
    private static byte[]? ReadAllBytes(Stream file, int maxBytes)
    {
        var bytes = new MemoryStream();
        var buffer = new byte[8 << 10];
        while (bytes.Length <= maxBytes && file.Read(buffer) is > 0 and var read)
        {
            bytes.Write(buffer, 0, read);
        }
        return bytes.Length > maxBytes ? null : bytes.ToArray();
    }

    private static FileText FromProblem(string problem) => new(null, problem, false);

    private static FileText Decode(ReadOnlySpan<byte> bytes, Encoding encoding)
    {
        if (encoding == Encoding.Latin1 && bytes.StartsWith(Encoding.Unicode.Preamble))
        {
            return new(Encoding.Unicode.GetString(bytes[2..]), "", false); // PowerShell redirects output as UTF-16
        }
        try
        {
            var mark = bytes.StartsWith(Encoding.UTF8.Preamble) ? Encoding.UTF8.Preamble.Length : 0;
            return new FileText(encoding.GetString(bytes[mark..]), "", false);
        }
        catch (DecoderFallbackException e)
        {
            var line = 1 + bytes[..Math.Clamp(e.Index, 0, bytes.Length)].Count((byte)'\n');
            return FromProblem($"is not UTF-8 text (line {line}); save it as UTF-8");
        }
    }

    private static string DescribeReason(Exception e) =>
        e switch
        {
            FileNotFoundException or DirectoryNotFoundException => "no such file",
            UnauthorizedAccessException => Denied,
            _ => $"cannot be read ({e.GetType().Name})",
        };
}
