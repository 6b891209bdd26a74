namespace Clustermgr.Admin;

public sealed record NewMember(ulong Id, string RaftHost, string NodeHost, bool Learner);
