using Clustermgr.Formatting;
using Clustermgr.Parsing;

namespace Clustermgr.Sources.Services;

internal static class ServiceListParser
{
    public static Parsed<ServiceList> Parse(ReadOnlyMemory<byte> utf8) =>
        JsonBody.Parse(utf8, new SchemaLog(strict: true), batch => new ServiceList(
            batch.Rows("nodes"u8, int.MaxValue, ReadInstance)
        )
        {
            Cuts = batch.Log.Cuts,
        });

    private static ServiceInstance ReadInstance(JsonFields node) =>
        new(node.Text("name"u8) ?? "", node.Text("host"u8) ?? "", node.Text("idc"u8) ?? "")
        {
            ClusterId = node.Unsigned("cluster_id"u8, absent: Absent.Anywhere),
        };
}
