using System.Buffers.Binary;
using System.Runtime.InteropServices;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Serve;

internal static partial class StoragePathCheck
{
    /// <summary>AT_FDCWD, STATX_UID, sizeof(struct statx) and the offset of stx_uid; the same on every
    /// architecture.</summary>
    private const int WorkingDirectory = -100,
        OwnerMask = 8,
        StatSize = 256,
        OwnerOffset = 20;

    public static string? Parse(string text, out string error)
    {
        error = "";
        var probe = Path.Combine(text, $".probe-{Environment.ProcessId}");
        try
        {
            File.WriteAllBytes(probe, []);
            File.Delete(probe);
            return Path.GetFullPath(text);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            error = $"{Quoted.From(text)} {Explain(text, e)}";
            return null;
        }
    }

    private static string Explain(string directory, Exception e)
    {
        var (name, user) = (ShellText.Quote(directory), FindOwner("/proc/self"));
        return !Directory.Exists(directory) ? $"is not a directory; create it: mkdir -p {name}"
            : e is UnauthorizedAccessException && user is not null && FindOwner(directory) is { } owner && owner != user
                ? $"belongs to user {owner}, and this program runs as user {user}; as root: chown {user} {name}"
            : $"cannot be written to: {TextSanitizer.Clean(e.Message)}";
    }

    private static uint? FindOwner(string path)
    {
        var stat = new byte[StatSize];
        return OperatingSystem.IsLinux() && GetStat(WorkingDirectory, path, 0, OwnerMask, stat) == 0
            ? BinaryPrimitives.ReadUInt32LittleEndian(stat.AsSpan(OwnerOffset))
            : null;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetStat(int directory, string path, int flags, uint mask, byte[] stat);
}
