using System.Text.Json.Nodes;
using Clustermgr.Admin;
using Clustermgr.Configuration;
using ClustermgrExporter.Web;

namespace ClustermgrExporter.Commands;

/// <summary>Asks a running exporter for what takes continuous polling to know.</summary>
/// <param name="exporter">Null for none.</param>
internal sealed class ExporterQuery(ExporterAddress? exporter, AdminSession session)
{
    private const int MaxBytes = 16 << 20;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(3);

    /// <returns>Null unless it answers, and polls a configured member under the same name.</returns>
    public async Task<ExporterKnowledge?> AskAsync(ClusterConfig cluster, CancellationToken ct)
    {
        if (exporter is null)
        {
            return null;
        }

        using var http = exporter.Connect(RequestTimeout, MaxBytes, session.CreateExporterTransport?.Invoke());
        try
        {
            var path = $"{ApiEndpoints.Clusters.TrimStart('/')}/{Uri.EscapeDataString(cluster.Name)}";
            return Read(JsonNode.Parse(await http.GetByteArrayAsync(path, ct))?["cluster"], cluster);
        }
        catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.Unauthorized)
        {
            session.WriteError(
                $"warning: the exporter at {exporter.Url} requires a login; give --exporter.username and "
                    + "--exporter.password-file"
            );
            return null;
        }
        catch (Exception e)
            when (e is HttpRequestException or JsonException or InvalidOperationException or FormatException
                || e is TaskCanceledException { InnerException: TimeoutException }
            )
        {
            return null;
        }
    }

    private static ExporterKnowledge? Read(JsonNode? facts, ClusterConfig cluster)
    {
        var members = GetItems(facts, "memberList").Select(member => ReadMember(member, cluster)).ToList();
        if (members.Contains(null) || !members.Intersect(cluster.Members).Any())
        {
            return null;
        }

        var offline = GetItems(facts, "services")
            .SelectMany(service => GetItems(service, "offlineHosts").Zip(GetItems(service, "offlineSeconds")))
            .DistinctBy(one => (string)one.First!)
            .ToDictionary(one => (string)one.First!, one => TimeSpan.FromSeconds((int)one.Second));
        return new([.. members.OfType<MemberConfig>()], offline);
    }

    /// <returns>Null for an address that is invalid, or means another machine here.</returns>
    private static MemberConfig? ReadMember(JsonNode member, ClusterConfig cluster)
    {
        var (name, address) = ((string?)member["name"], (string?)member["address"]);
        return cluster.Members.FirstOrDefault(known => (known.Name, known.Address) == (name, address))
            ?? (
                name is not null
                && MemberUrl.ParseAddress($"{cluster.Members[0].Url.Scheme}://{address}", out _) is { } url
                && cluster.CanReach(url)
                    ? new(name, url.Url)
                    : null
            );
    }

    private static IEnumerable<JsonNode> GetItems(JsonNode? parent, string name) =>
        parent?[name]?.AsArray().OfType<JsonNode>() ?? [];
}
