namespace Clustermgr.Configuration;

/// <summary>The contents of a text file. If it cannot be read, Text is null and Problem has the reason, such as "no
/// such file".</summary>
public readonly record struct FileText(string? Text, string Problem, bool IsWorldReadable)
{
    public const string Denied = "permission denied";

    /// <summary>Stands for invalid bytes. Unlike U+FFFD, no text contains it.</summary>
    internal const char Invalid = '\uFFFF';

    private static readonly Encoding Utf8 = Encoding.GetEncoding(
        "utf-8",
        EncoderFallback.ExceptionFallback,
        new DecoderReplacementFallback($"{Invalid}")
    );

    /// <param name="allowsAnyByte">True for a PEM file, which may have comments in any encoding.</param>
    public static FileText Read(string path, int maxBytes, bool allowsAnyByte = false)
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
            using var reader = new StreamReader(file, Utf8);
            return ReadToEnd(reader, maxBytes) switch
            {
                null => FromProblem($"is larger than {maxBytes / 1024} KiB"),
                var text when !allowsAnyByte && text.IndexOf(Invalid) is >= 0 and var at => FromProblem(
                    $"is not UTF-8 text (line {1 + text.AsSpan(0, at).Count('\n')}); save it as UTF-8"
                ),
                var text => new(text, "", readByAll),
            };
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            return FromProblem(DescribeReason(e));
        }
    }

    /// <summary>Returns null if the file exceeds the limit. Does not use Length, which a pipe lacks.</summary>
    private static string? ReadToEnd(StreamReader reader, int limit)
    {
        var text = new StringBuilder();
        var buffer = new char[4 << 10];
        while (text.Length <= limit && reader.Read(buffer) is > 0 and var read)
        {
            text.Append(buffer, 0, read);
        }
        return text.Length > limit ? null : text.ToString();
    }

    private static FileText FromProblem(string problem) => new(null, problem, false);

    private static string DescribeReason(Exception e) =>
        e switch
        {
            FileNotFoundException or DirectoryNotFoundException => "no such file",
            UnauthorizedAccessException => Denied,
            _ => $"cannot be read ({e.GetType().Name})",
        };
}
