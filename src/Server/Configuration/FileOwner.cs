using System.Buffers.Binary;
using System.Runtime.InteropServices;

namespace ClustermgrExporter.Configuration;

/// <summary>The numeric owner and group of a file, and its mode. .NET has no API for the first two.</summary>
internal sealed partial record FileOwner(uint User, uint Group, int Mode)
{
    /// <summary>AT_FDCWD; STATX_MODE, STATX_UID and STATX_GID; sizeof(struct statx); and the offset of stx_uid, which
    /// stx_gid and stx_mode follow. They are the same on every architecture.</summary>
    private const int WorkingDirectory = -100,
        Mask = 0x1A,
        StatSize = 256,
        UserOffset = 20;

    /// <summary>The user and group of this process.</summary>
    public static FileOwner? OfProcess => Find("/proc/self");

    /// <returns>Null if the file cannot be reached.</returns>
    public static FileOwner? Find(string path)
    {
        var stat = new byte[StatSize];
        return OperatingSystem.IsLinux() && GetStat(WorkingDirectory, path, 0, Mask, stat) == 0
            ? new(Read(0), Read(4), (int)(Read(8) & 0x1FF))
            : null;

        uint Read(int offset) => BinaryPrimitives.ReadUInt32LittleEndian(stat.AsSpan(UserOffset + offset));
    }

    /// <summary>Gives a new file the group of its directory, if this user may, so that a service can read it under any
    /// umask that lets groups read.</summary>
    public static void InheritGroup(string path)
    {
        if (Find(Path.GetDirectoryName(Path.GetFullPath(path))!) is { } directory)
        {
            _ = ChangeOwner(path, uint.MaxValue, directory.Group);
        }
    }

    public override string ToString() => $"owner {User}:{Group} and mode {Convert.ToString(Mode, 8).PadLeft(3, '0')}";

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetStat(int directory, string path, int flags, uint mask, byte[] stat);

    [LibraryImport("libc", EntryPoint = "chown", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ChangeOwner(string path, uint user, uint group);
}
