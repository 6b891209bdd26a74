using System.Runtime.InteropServices;

namespace Clustermgr.Client;

/// <summary>Detects a missing OpenSSL. Without it, .NET aborts the process at the first use of TLS, hashes or secure
/// random numbers.</summary>
public static class OpenSsl
{
    /// <summary>An error text to append to the name of a setting that requires OpenSSL.</summary>
    public const string Hint =
        "needs OpenSSL, which is not installed; install the package libssl3 (Debian, Ubuntu) or openssl-libs (Fedora, "
        + "Red Hat)";

    private static readonly string[] Libraries = ["libssl.so.3", "libssl.so.1.1", "libssl.so.1.0.2", "libssl.so"];

    public static bool IsMissing { get; } =
        OperatingSystem.IsLinux() && !Libraries.Any(name => NativeLibrary.TryLoad(name, out _));
}
