namespace ClustermgrExporter.Tests.Support;

internal static class Stages
{
    /// <summary>Analyzes a snapshot, and replaces some results before the later stages read them.</summary>
    public static ClusterAnalysis Analyze(
        ClusterSnapshot snapshot,
        MemberRecord? leader = null,
        HostStates? hosts = null,
        Func<MemberAnalysis, MemberAnalysis>? raft = null,
        Func<ClientAnalysis, ClientAnalysis>? clients = null
    )
    {
        var members = MemberAnalysis.Analyze(
            new(snapshot, ClusterMemory.None, leader ?? Leadership.FindLeader(snapshot))
        );
        members = raft?.Invoke(members) ?? members;
        var result = ClusterAnalysis.AnalyzeClients(
            hosts is null ? HostAnalysis.Analyze(members) : new(members, hosts)
        );
        return new(clients?.Invoke(result) ?? result);
    }
}
