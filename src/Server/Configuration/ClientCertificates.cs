using System.Net.Security;
using System.Security.Authentication;

namespace ClustermgrExporter.Configuration;

internal enum ClientCertificates
{
    NoClientCert,
    RequestClientCert,
    RequireAnyClientCert,
    VerifyClientCertIfGiven,
    RequireAndVerifyClientCert,
}
