using System.Security.Authentication;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class TlsVersionReader
{
    private static readonly string[] Names = ["TLS10", "TLS11", "TLS12", "TLS13"];

    public static SslProtocols Read(ConfigSection tls)
    {
        var min = ReadVersion(tls, "min_version", "TLS12");
        var max = ReadVersion(tls, "max_version", "TLS13");
        if (min < 0 || max < 0)
        {
            return SslProtocols.None;
        }
        if (max < 2)
        {
            tls.Error("max_version", $"{Names[max]} is refused: TLS before 1.2 is broken, and not offered");
        }
        else if (min > max)
        {
            tls.Problems.Error(
                tls.GetLine(tls.Has("max_version") ? "max_version" : "min_version"),
                $"{tls.Path} allows no version: {Names[min]} at least and {Names[max]} at most"
            );
        }
        else if (min < 2)
        {
            tls.Warning("min_version", $"{Names[min]} is treated as TLS12: TLS before 1.2 is broken, and not offered");
        }
        return (min <= 2 && max >= 2 ? SslProtocols.Tls12 : 0) | (max >= 3 ? SslProtocols.Tls13 : 0);
    }

    private static int ReadVersion(ConfigSection tls, string key, string defaultName)
    {
        var text = tls.Text(key) ?? defaultName;
        var version = Array.IndexOf(Names, text);
        if (version < 0)
        {
            tls.Error(key, $"is {Quoted.From(text)}; write TLS12 or TLS13");
        }
        return version;
    }
}
