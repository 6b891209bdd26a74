using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Clustermgr.Tests.Client;

/// <summary>Reading PEM files with the quirks that occur in practice.</summary>
public sealed class PemFileTests : IDisposable
{
    private const string Ed25519Key = """
        -----BEGIN PRIVATE KEY-----
        MC4CAQAwBQYDK2VwBCIEIGl4tB8TTiRuKhAdSbX60bH1ciLY1Or2EpExzPVvByPk
        -----END PRIVATE KEY-----
        """;

    private const string Ed25519Certificate = """
        -----BEGIN CERTIFICATE-----
        MIIBOjCB7aADAgECAhRrgFoyTQTyJt16gquKAMAlKBqFITAFBgMrZXAwEjEQMA4G
        A1UEAwwHZWQyNTUxOTAgFw0yNjEyMjAwNDMyMDhaGA8yMTI2MTEyNjA0MzIwOFow
        EjEQMA4GA1UEAwwHZWQyNTUxOTAqMAUGAytlcAMhAKk/zNsqvuje7YJ7gqUl2T9I
        wxDLCK0Ajg+FhVDyW599o1MwUTAdBgNVHQ4EFgQUNFmJVV+XEKDvNn0wyv2oHOoF
        9XMwHwYDVR0jBBgwFoAUNFmJVV+XEKDvNn0wyv2oHOoF9XMwDwYDVR0TAQH/BAUw
        AwEB/zAFBgMrZXADQQBt5FvgX4XnVlRGEKR0JYOw4WWLoS724/BGEqeq1z1J5NYy
        N6xdfXsMOjEapJYzUpmxpnq+6Us0Y117I7F3C2IO
        -----END CERTIFICATE-----
        """;

    private readonly string _path = Path.GetTempFileName();

    public void Dispose() => File.Delete(_path);

    [Fact]
    public void PemCommentsMayBeInAnyEncoding()
    {
        File.WriteAllBytes(_path, Encoding.Latin1.GetBytes($"friendlyName: M\u00fcller\n{Make("one").Certificate}\n"));

        Assert.Equal("CN=one", Assert.Single(PemFile.ReadCertificates(_path)).Subject);
    }

    [Fact]
    public void ByteOrderMarkAndCommentedOutCertificatesAreSkipped()
    {
        var (certificate, key) = Make("one");
        var commented = $"# {Ed25519Certificate.Replace("\n", "\n# ", StringComparison.Ordinal)}";
        File.WriteAllText(_path, $"{commented}\n{certificate}\n", new UTF8Encoding(true));
        Assert.Equal("CN=one", Assert.Single(PemFile.ReadCertificates(_path)).Subject);

        File.WriteAllText(_path, key, new UTF8Encoding(true));
        Assert.Equal(key, PemFile.ReadKey(_path).Key);
    }

    [Fact]
    public void AFileWithOnlyCommentedOutCertificatesIsAnError() =>
        Assert.Equal(
            $"\"{_path}\": every certificate is commented out; remove the # before the lines of one",
            Refusal($"# {Ed25519Certificate.Replace("\n", "\n# ", StringComparison.Ordinal)}")
        );

    [Fact]
    public void ADamagedCertificateInABundleIsAnErrorWithItsLine()
    {
        var (good, _) = Make("good");
        var bad = good.Replace("\nM", "\n*", StringComparison.Ordinal);

        Assert.Equal(
            $"\"{_path}\": the certificate that begins on line {good.Split('\n').Length + 1} is damaged; copy it "
                + "again, with -----BEGIN and -----END on lines of their own",
            Refusal($"{good}\n{bad}\n{good}\n")
        );
        // Concatenating files that lack a final line feed puts END and BEGIN on the same line.
        Assert.Contains("begins on line 1 is damaged", Refusal(good + good), StringComparison.Ordinal);
    }

    [Fact]
    public void DerFileIsRejectedWithAConversionHint()
    {
        using var certificate = X509Certificate2.CreateFromPem(Make("one").Certificate);
        File.WriteAllBytes(_path, certificate.RawData);

        Assert.Equal(
            $"\"{_path}\" is a DER or PKCS#12 file, not PEM; convert it with openssl x509 or openssl pkcs12",
            Assert.Throws<InvalidDataException>(() => PemFile.ReadCertificates(_path)).Message
        );
    }

    [Fact]
    public void MismatchedOrUnsupportedPrivateKeyIsRejectedWithTheReason()
    {
        var (own, key) = Make("own");
        var (other, _) = Make("other");

        Assert.True(Pair(own + "\n" + other, key).HasPrivateKey);
        AssertRejected("\"KEY\" is the key of certificate 2 in \"CERT\"; put that one first", other + "\n" + own, key);
        AssertRejected("\"KEY\" is not the key of \"CERT\"", other, key);
        AssertRejected("\"KEY\" is an Ed25519 key, which .NET cannot use", Ed25519Certificate, Ed25519Key);

        void AssertRejected(string message, string certificates, string with) =>
            Assert.StartsWith(
                message,
                Assert.Throws<InvalidDataException>(() => Pair(certificates, with)).Message,
                StringComparison.Ordinal
            );
    }

    private X509Certificate2 Pair(string certificates, string key)
    {
        File.WriteAllText(_path, certificates);
        return PemFile.Pair(PemFile.ReadCertificates(_path), key, "CERT", "KEY");
    }

    private string Refusal(string text)
    {
        File.WriteAllText(_path, text);
        return Assert.Throws<InvalidDataException>(() => PemFile.ReadCertificates(_path)).Message;
    }

    private static (string Certificate, string Key) Make(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            now.AddDays(-1),
            now.AddDays(1)
        );
        return (certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }
}
