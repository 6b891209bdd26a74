using System.Text.Json.Serialization;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Polling;

internal sealed record ProcessDocument(int Version, ImmutableArray<ProcessList> Lists);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(ProcessDocument))]
internal sealed partial class ProcessJson : JsonSerializerContext;

/// <summary>Keeps the targets of service discovery, for a cluster that is down when the exporter starts.</summary>
internal sealed class ProcessFile(StorageDirectory storage, ClusterRegistry registry, TimeProvider time)
    : ClusterFile<ProcessDocument>(
        new(storage, "processes.json", ProcessJson.Default.ProcessDocument),
        registry,
        TimeSpan.FromMinutes(1),
        time
    )
{
    protected override void Restore(ProcessDocument document)
    {
        Require(
            document.Lists.SelectMany(list => list.Processes).All(process => process.Url.IsAbsoluteUri),
            "an address is not a URL"
        );
        Registry.Processes.Restored = document.Lists;
    }

    protected override ProcessDocument Create() =>
        new(
            StoredVersion.Current,
            [
                .. from poller in Registry.Clusters
                from role in ProcessLists.Roles
                let list = Registry.Processes.Find(poller.Publication.Analysis, role)
                where list is not null
                select list,
            ]
        );
}
