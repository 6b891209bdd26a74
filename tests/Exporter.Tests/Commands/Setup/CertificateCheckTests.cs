using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ClustermgrExporter.Commands.Setup;

namespace ClustermgrExporter.Tests.Commands.Setup;

public sealed class CertificateCheckTests
{
    [Theory]
    [InlineData(1, 1, "Ok")]
    [InlineData(1, 0.21, "Ok")]
    [InlineData(1, 0.19, "Warning")]
    [InlineData(1, -0.01, "Failed")]
    [InlineData(365, 14.1, "Ok")]
    [InlineData(365, 13.9, "Warning")]
    public void DoctorWarnsTwoWeeksAheadOrInTheLastFifthOfAShortLifetime(double days, double daysLeft, string expected)
    {
        var expiresAt = Samples.Now.AddDays(daysLeft);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=exporter", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            expiresAt.AddDays(-days),
            expiresAt
        );

        var check = DoctorCommand.CheckExpiry(new("own.crt", CertificateValidity.From(certificate)), Samples.Now);

        Assert.Equal(expected, $"{check.Result}");
    }
}
