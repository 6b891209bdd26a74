using System.Runtime.InteropServices;

namespace ClustermgrExporter.Configuration;

/// <summary>The numeric owner and group of a file, and its mode. .NET has no API for the first two.</summary>
internal sealed partial record FileOwner(uint User, uint Group, int Mode)
{
    /// <summary>Room for .NET's struct FileStatus, which begins with flags, mode, user and group on every
    /// architecture.</summary>
    private const int StatusWords = 64;

    /// <summary>The user and group of this process.</summary>
    public static FileOwner? OfProcess => Find("/proc/self");

    /// <returns>Null if the file cannot be reached.</returns>
    public static FileOwner? Find(string path)
    {
        var status = new uint[StatusWords];
        return OperatingSystem.IsLinux() && GetStatus(path, status) == 0
            ? new(status[2], status[3], (int)(status[1] & 0x1FF))
            : null;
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

    /// <summary>Uses .NET's own wrapper, because glibc 2.17 exports neither stat nor statx.</summary>
    [LibraryImport("libSystem.Native", EntryPoint = "SystemNative_Stat", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int GetStatus(string path, [Out] uint[] status);

    [LibraryImport("libc", EntryPoint = "chown", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int ChangeOwner(string path, uint user, uint group);
}
