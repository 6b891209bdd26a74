namespace Clustermgr.Sources.Canary;

/// <summary>What canaries have tried. They write, so their requests are in the project Access.</summary>
internal sealed class CanarySource : Source
{
    internal override ClusterSnapshot CarryOver(ClusterSnapshot known, ClusterSnapshot initial) =>
        known with
        {
            Canaries =
            [
                .. initial.Canaries.Select(canary =>
                    known.Canaries.FirstOrDefault(one => one.Access == canary.Access) ?? canary
                ),
            ],
        };
}
