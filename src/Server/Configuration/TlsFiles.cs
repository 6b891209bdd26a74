using System.Security.Cryptography;

namespace ClustermgrExporter.Configuration;

/// <summary>Checks PEM files while the configuration is read, so that a bad file is reported with its line instead of
/// failing a handshake later.</summary>
internal static class TlsFiles
{
    private const int MaxBytes = 1 << 20;

    /// <summary>Reports problems with the certificate and key files, and returns whether they are usable.</summary>
    public static bool Check(ConfigSection section, TlsConfig tls)
    {
        if (OpenSsl.IsMissing)
        {
            return true; // the missing OpenSSL library is reported for each https URL
        }
        var isValid = true;
        X509Certificate2Collection? certificates = null;
        (string Key, bool IsWorldReadable) key = default;
        if (tls.CaFile is { } ca)
        {
            Try("ca_file", () => PemFile.ReadCertificates(ca));
        }
        if (tls.CertFile is { } cert)
        {
            Try("cert_file", () => certificates = PemFile.ReadCertificates(cert));
        }
        if (tls.CertFile is null != tls.KeyFile is null)
        {
            var (given, other) = tls.KeyFile is null ? ("cert_file", "key_file") : ("key_file", "cert_file");
            Refuse(given, $"is incomplete; add the {other} that belongs to it");
        }
        if (tls.KeyFile is { } file)
        {
            Try(
                "key_file",
                () =>
                {
                    key = PemFile.ReadKey(file);
                    if (certificates is not null)
                    {
                        PemFile.Pair(certificates, key.Key, tls.CertFile!, file);
                    }
                }
            );
        }
        if (key.IsWorldReadable)
        {
            section.Warning("key_file", $"{Quoted.From(tls.KeyFile!)} can be read by every user; chmod o= it");
        }
        return isValid;

        void Try(string name, Action read)
        {
            try
            {
                read();
            }
            catch (InvalidDataException e)
            {
                Refuse(name, e.Message);
            }
        }

        void Refuse(string name, string reason)
        {
            section.Error(name, reason);
            isValid = false;
        }
    }

    /// <summary>Hashes the contents of the CA, certificate and key files. An unreadable file counts as empty.</summary>
    public static string ComputeDigest(TlsConfig tls)
    {
        if (OpenSsl.IsMissing)
        {
            return "";
        }
        using var digest = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        foreach (var path in new[] { tls.CaFile, tls.CertFile, tls.KeyFile })
        {
            var text = path is null ? "" : FileText.Read(path, MaxBytes, latin1: true).Text ?? "";
            // Hash each file separately, so that moving bytes from one file to the next changes the digest.
            digest.AppendData(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
        }
        return Convert.ToHexString(digest.GetHashAndReset());
    }
}
