using System.Runtime.InteropServices;

namespace Clustermgr.Configuration;

/// <summary>Detects a missing or outdated OpenSSL. Without a usable one, .NET aborts the process at the first use of
/// TLS, hashes or secure random numbers.</summary>
public static class OpenSsl
{
    /// <summary>An error text to append to the name of a setting that requires OpenSSL.</summary>
    public const string Hint =
        "needs OpenSSL 1.1.1 or later, which is not installed; install the package libssl3 or libssl1.1 (Debian, "
        + "Ubuntu), openssl-libs (Fedora, Red Hat), or openssl11-libs from EPEL (CentOS 7)";

    /// <summary>OpenSSL 1.1.0 has the same file name as 1.1.1, but lacks this function.</summary>
    private const string NewFunction = "SSL_CTX_set_ciphersuites";

    private static readonly string[] Libraries = ["libssl.so.3", "libssl.so.1.1"];

    public static bool IsMissing { get; } =
        OperatingSystem.IsLinux()
        && !Libraries.Any(name =>
            NativeLibrary.TryLoad(name, out var library) && NativeLibrary.TryGetExport(library, NewFunction, out _)
        );

    /// <summary>Call this before any use that the configuration reader has not checked.</summary>
    /// <exception cref="OpenSslMissingException">OpenSSL is missing.</exception>
    public static void Require(string user)
    {
        if (IsMissing)
        {
            throw new OpenSslMissingException(user);
        }
    }
}

public sealed class OpenSslMissingException(string user) : Exception($"{user} {OpenSsl.Hint}");
