namespace Clustermgr.Sources.Stat;

/// <summary>Each member's own view. It is read before all other sources, which it tells whom to ask.</summary>
internal sealed class StatSource : Source
{
    /// <summary>Members are identified by name and address.</summary>
    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial)
    {
        var members = known.Members.ToDictionary(member => (member.Name, member.Address));
        return known with
        {
            Members =
            [
                .. initial.Members.Select(member => members.GetValueOrDefault((member.Name, member.Address), member)),
            ],
        };
    }
}
