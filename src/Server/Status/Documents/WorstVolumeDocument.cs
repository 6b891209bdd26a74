using Clustermgr.Sources.Volumes;
using ClustermgrExporter.Formatting;

namespace ClustermgrExporter.Status.Documents;

internal sealed record WorstVolumeDocument(string Id, string CodeMode, int Missing)
{
    public static WorstVolumeDocument Create(DamagedVolume volume) =>
        new(JsonText.FormatId(volume.Id), volume.Damage.ModeName, volume.Damage.Missing);
}
