using Clustermgr.Analysis.Hosts;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Formatting;

internal static class LivenessText
{
    /// <summary>Puts a process's state into words, where its name in the metrics is no word.</summary>
    public static Message Describe(Liveness liveness)
    {
        var state = Message.ForState(LabelNames.ToLabel(liveness));
        return liveness switch
        {
            Liveness.HostDown => state.WithEnglish("unreachable"),
            Liveness.NotAccepting => state.WithEnglish("not accepting connections"),
            Liveness.DiskLost => state.WithEnglish("missing a disk"),
            _ => state,
        };
    }
}
