using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace Clustermgr.Client;

/// <summary>Reads PEM certificates and keys. Errors are InvalidDataExceptions, with a message to append to the name of
/// the setting.</summary>
public static partial class PemFile
{
    private const int MaxBytes = 1 << 20;

    /// <summary>The OIDs of key algorithms that .NET does not support.</summary>
    private static readonly Dictionary<string, string> UnsupportedKeys = new()
    {
        ["1.3.101.112"] = "Ed25519",
        ["1.3.101.113"] = "Ed448",
    };

    public static X509Certificate2Collection ReadCertificates(string path)
    {
        OpenSsl.Require(path);
        var (text, _) = ReadText(path, "CERTIFICATE", "-----BEGIN CERTIFICATE-----");
        var certificates = new X509Certificate2Collection();
        // Parse each block separately, because .NET's own import silently skips damaged blocks.
        foreach (Match begin in BeginCertificate().Matches(text))
        {
            if (ParseCertificate(text.AsSpan(begin.Index)) is not { } certificate)
            {
                var line = 1 + text.AsSpan(0, begin.Index).Count('\n');
                throw new InvalidDataException(
                    $"{Quoted.From(path)}: the certificate that begins on line {line} is damaged; copy it again, with "
                        + "-----BEGIN and -----END on lines of their own"
                );
            }
            certificates.Add(certificate);
        }
        return certificates.Count > 0
            ? certificates
            : throw new InvalidDataException(
                $"{Quoted.From(path)}: every certificate is commented out; remove the # before the lines of one"
            );
    }

    /// <summary>Parses the PEM block at the very start of the text; returns null if that block is damaged.</summary>
    private static X509Certificate2? ParseCertificate(ReadOnlySpan<char> text)
    {
        try
        {
            return PemEncoding.TryFind(text, out var fields) && fields.Location.Start.Equals(0)
                ? X509Certificate2.CreateFromPem(text[fields.Location])
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    public static (string Key, bool IsWorldReadable) ReadKey(string path)
    {
        var (text, isWorldReadable) = ReadText(path, "PRIVATE KEY", "PRIVATE KEY-----");
        return text.Contains("ENCRYPTED", StringComparison.Ordinal)
            ? throw new InvalidDataException(
                $"{Quoted.From(path)} is encrypted, and its password cannot be entered; store it decrypted"
            )
            : (text, isWorldReadable);
    }

    /// <summary>Combines the first certificate with its private key. The collection must not be empty.</summary>
    public static X509Certificate2 Pair(
        X509Certificate2Collection certificates,
        string key,
        string certPath,
        string keyPath
    )
    {
        if (TryPair(certificates[0], key) is { } paired)
        {
            return paired;
        }
        var algorithm = certificates[0].GetKeyAlgorithm();
        if (UnsupportedKeys.TryGetValue(algorithm, out var name))
        {
            throw new InvalidDataException(
                $"{Quoted.From(keyPath)} is an {name} key, which .NET cannot use; issue a certificate with an RSA or "
                    + "ECDSA key"
            );
        }
        var index = certificates.ToList().FindIndex(other => TryPair(other, key) is not null);
        throw new InvalidDataException(
            index < 0
                ? $"{Quoted.From(keyPath)} is not the key of {Quoted.From(certPath)}; "
                    + "specify a matching certificate and key"
                : $"{Quoted.From(keyPath)} is the key of certificate {index + 1} in {Quoted.From(certPath)}; put "
                    + "that one first, then the one that issued it, and so on"
        );
    }

    private static X509Certificate2? TryPair(X509Certificate2 certificate, string key)
    {
        try
        {
            return X509Certificate2.CreateFromPem(certificate.ExportCertificatePem(), key);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            return null;
        }
    }

    private static (string Text, bool IsWorldReadable) ReadText(string path, string block, string marker)
    {
        var file = FileText.Read(path, MaxBytes, allowsAnyByte: true);
        if (file.Text is not { } text)
        {
            throw new InvalidDataException($"{Quoted.From(path)}: {file.Problem}; name a PEM file");
        }
        if (text.Contains(marker, StringComparison.Ordinal))
        {
            return (text, file.IsWorldReadable);
        }
        // DER and PKCS#12 files start with an ASN.1 SEQUENCE tag (0x30, '0') and a long-form length, which is no UTF-8.
        var isBinary = text is ['0', FileText.Invalid, ..];
        throw new InvalidDataException(
            isBinary
                ? $"{Quoted.From(path)} is a DER or PKCS#12 file, not PEM; convert it with openssl x509 or openssl "
                    + "pkcs12"
                : $"{Quoted.From(path)} is not PEM; it must hold -----BEGIN {block}-----"
        );
    }

    /// <summary>Matches the start of a certificate, unless the line is commented out with #.</summary>
    [GeneratedRegex(@"(?<!#[^\n]*)-----BEGIN CERTIFICATE-----")]
    private static partial Regex BeginCertificate();
}
