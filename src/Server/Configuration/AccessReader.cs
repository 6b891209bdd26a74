using Clustermgr.Configuration;
using Clustermgr.Formatting;
using Clustermgr.Sources.Access;

namespace ClustermgrExporter.Configuration;

internal static class AccessReader
{
    /// <summary>Returns the access services given by URL, and the DNS names that resolve to more.</summary>
    public static (ImmutableArray<Uri> Urls, ImmutableArray<MemberSource> Sources) Read(ConfigSection cluster)
    {
        var entries = cluster.ParseEach<object>("access", Parse);
        if (entries.Length > AccessRecords.MaxServices)
        {
            cluster.Error("access", $"has {entries.Length} entries; list at most {AccessRecords.MaxServices}");
        }
        return (
            [.. entries.OfType<Uri>()],
            [.. entries.OfType<MemberSource>().Select(name => name with { MaxAddresses = AccessRecords.MaxServices })]
        );
    }

    private static Parsed<object> Parse(string text) =>
        MemberSource.IsMatch(text)
            ? MemberSource.Parse(text).Then<object>(source => source)
            : CanaryReader.ParseAddress(text).Then<object>(address => address.Url);
}
