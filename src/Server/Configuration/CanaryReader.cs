using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Configuration;

internal static class CanaryReader
{
    private const string Example = "http://access.example.com:9500";

    private const int MaxAddresses = 20;

    private const int MinSize = 1 << 10,
        MaxSize = 4 << 20;

    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(5);

    public static CanaryConfig? Read(ConfigSection cluster, ConfigContext context)
    {
        if (cluster.Section("canary") is not { } section)
        {
            return null;
        }
        section.Require("access", $"list the address that clients use, such as {Example}");
        var count = section.List("access")?.Count;
        var access = count > 0 ? section.ParseEach("access", ParseAddress) : [];
        if (count is 0 or > MaxAddresses)
        {
            section.Error("access", $"has {count} entries; list 1 to {MaxAddresses}, one for each IDC");
        }
        if (access.DistinctBy(address => address.Name).Count() < access.Length)
        {
            section.Error("access", "lists an address twice; remove one of the two");
        }
        var tls = TlsReader.Read(section, context);
        if (tls is not null && count > 0 && access.All(address => address.Url.Scheme == Uri.UriSchemeHttp))
        {
            section.Warning("tls", "has no effect: no address begins with https://");
        }
        var defaults = new CanaryConfig { Access = access };
        return defaults with
        {
            Interval = ReadInterval(section) ?? defaults.Interval,
            Size = section.Parse<int?>("size", ParseSize) ?? defaults.Size,
            Secret = AuthReader.Read(section, context),
            Tls = tls,
            Proxy = LoginReader.ReadProxy(section, context, tls),
        };
    }

    public static Parsed<CanaryAddress> ParseAddress(string text) =>
        WebUrl.ParsePlain(text) is not { AbsolutePath: "/" } url
            ? new Invalid($"{Quoted.From(text)} is not http(s)://host:port; write one such as {Example}")
        : url.Scheme == Uri.UriSchemeHttps && OpenSsl.IsMissing ? new Invalid(OpenSsl.Hint)
        : new CanaryAddress(url);

    private static TimeSpan? ReadInterval(ConfigSection section)
    {
        var interval = section.Duration("interval");
        if (interval < MinInterval)
        {
            section.Error(
                "interval",
                $"is too short: each probe writes a blob; write {MinInterval.TotalSeconds}s or more"
            );
        }
        return interval;
    }

    private static Parsed<int?> ParseSize(string text) => ByteSizeText.Parse(text, MinSize, MaxSize);
}
