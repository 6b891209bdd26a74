using System.Security.Cryptography;
using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads PEM files while the configuration is read, so that a bad file is reported with its line instead of
/// failing a handshake later.</summary>
internal static class TlsFiles
{
    private const int MaxBytes = 1 << 20;

    /// <summary>Returns the certificates of a file; null if there is no path, or after reporting an error.</summary>
    public static X509Certificate2Collection? ReadCertificates(ConfigSection section, string key, string? path)
    {
        try
        {
            return path is null ? null : PemFile.ReadCertificates(path);
        }
        catch (InvalidDataException e)
        {
            section.Error(key, e.Message);
            return null;
        }
    }

    /// <summary>Returns the first certificate of cert_file with its private key, and all certificates of that file.
    /// Returns null if neither file is given, or after reporting an error.</summary>
    public static (X509Certificate2 Own, X509Certificate2Collection All)? ReadPair(
        ConfigSection section,
        string? certFile,
        string? keyFile
    )
    {
        var all = ReadCertificates(section, "cert_file", certFile);
        if (certFile is null != keyFile is null)
        {
            var (given, other) = keyFile is null ? ("cert_file", "key_file") : ("key_file", "cert_file");
            section.Error(given, $"is incomplete; add the {other} that belongs to it");
        }
        if (keyFile is null)
        {
            return null;
        }
        try
        {
            var (key, isWorldReadable) = PemFile.ReadKey(keyFile);
            if (isWorldReadable)
            {
                section.Warning("key_file", $"{Quoted.From(keyFile)} can be read by every user; chmod o= it");
            }
            return all is null ? null : (PemFile.Pair(all, key, certFile!, keyFile), all);
        }
        catch (InvalidDataException e)
        {
            section.Error("key_file", e.Message);
            return null;
        }
    }

    /// <summary>Hashes the contents of a file. An absent or unreadable file counts as empty.</summary>
    public static string Hash(string? path)
    {
        var text = path is null ? "" : FileText.Read(path, MaxBytes, allowsAnyByte: true).Text ?? "";
        return Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
    }
}
