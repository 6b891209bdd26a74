using System.Runtime.InteropServices;

namespace Clustermgr.Client;

/// <summary>The library for TLS, hashes and random numbers. Where it is not installed, .NET aborts the whole process at
/// the first use.</summary>
public static class OpenSsl
{
    /// <summary>Follows the name of a setting that needs it.</summary>
    public const string Hint =
        "needs OpenSSL, which is not installed; install the package libssl3 (Debian, Ubuntu) or openssl-libs (Fedora, "
        + "Red Hat)";

    private static readonly string[] Libraries = ["libssl.so.3", "libssl.so.1.1", "libssl.so.1.0.2", "libssl.so"];

    public static bool IsMissing { get; } =
        OperatingSystem.IsLinux() && !Libraries.Any(name => NativeLibrary.TryLoad(name, out _));
}
