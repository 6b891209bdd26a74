using Clustermgr.Sources.Stat;

namespace Clustermgr.Analysis.Members;

public enum HttpState
{
    NotPolled,
    Answers,

    Refused,

    /// <summary>The process accepts connections but does not respond.</summary>
    Hung,

    /// <summary>No packet comes back from the host.</summary>
    Unreachable,

    /// <summary>Any other failure; <see cref="MemberRecord.Outcome"/> has the details.</summary>
    Failing,
}
