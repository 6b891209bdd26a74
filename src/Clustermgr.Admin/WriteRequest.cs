using System.Net.Http.Headers;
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

public sealed record NewMember(ulong Id, string RaftHost, string NodeHost, bool Learner);

/// <summary>A request body that can be sent only once, even if the HTTP handler retries.</summary>
internal sealed class SendOnceContent(string json) : StringContent(json, new MediaTypeHeaderValue("application/json"))
{
    private int _taken;

    /// <summary>Prevents the body from being sent from now on.</summary>
    /// <returns>True if sending had not begun, so that no server can have acted on the request.</returns>
    public bool Withdraw() => Interlocked.Exchange(ref _taken, 1) == 0;

    protected override Task SerializeToStreamAsync(Stream stream, TransportContext? context) =>
        Withdraw()
            ? base.SerializeToStreamAsync(stream, context)
            : throw new InvalidOperationException("a write is sent once");
}
