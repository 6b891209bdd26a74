using System.Text.Encodings.Web;

namespace Clustermgr.Admin;

public sealed record WriteRequest(string Path, string Body)
{
    private const int LearnerType = 1,
        NormalType = 2;

    public static WriteRequest ConfigSet(string key, string value) =>
        new("/config/set", $$"""{"key":{{Quote(key)}},"value":{{Quote(value)}}}""");

    /// <summary>Includes node_host, which the CubeFS documentation omits but the server requires.</summary>
    public static WriteRequest MemberAdd(NewMember member) =>
        new(
            "/member/add",
            $$"""{"peer_id":{{member.Id}},"host":{{Quote(member.RaftHost)}}"""
                + $$""","member_type":{{(member.Learner ? LearnerType : NormalType)}}"""
                + $$""","node_host":{{Quote(member.NodeHost)}}}"""
        );

    public static WriteRequest MemberRemove(ulong peer) => new("/member/remove", $$"""{"peer_id":{{peer}}}""");

    public static WriteRequest LeadershipTransfer(ulong target) =>
        new("/leadership/transfer", $$"""{"peer_id":{{target}}}""");

    /// <summary>Status 2 means broken. Blobnodes and shardnodes have separate disk IDs and endpoints.</summary>
    public static WriteRequest DiskBroken(ulong disk, bool isOfShardnode) =>
        new(isOfShardnode ? "/shardnode/disk/set" : "/disk/set", $$"""{"disk_id":{{disk}},"status":2}""");

    public static WriteRequest DiskAccess(ulong disk, bool isReadonly) =>
        new("/disk/access", $$"""{"disk_id":{{disk}},"readonly":{{(isReadonly ? "true" : "false")}}}""");

    public static WriteRequest DiskDrop(ulong disk) => new("/disk/drop", $$"""{"disk_id":{{disk}}}""");

    /// <summary>Escapes only what JSON requires, because the body is shown to the user before it is sent.</summary>
    private static string Quote(string text) =>
        $"\"{JsonEncodedText.Encode(text, JavaScriptEncoder.UnsafeRelaxedJsonEscaping)}\"";
}
