using Clustermgr.Formatting;

namespace ClustermgrExporter.Storage;

/// <summary>Tells whose state a directory has. An exporter that loads the alerts of another resolves them.</summary>
/// <param name="listen">The addresses of this exporter's web server.</param>
internal sealed class StorageOwner(StorageDirectory storage, string listen, TimeProvider time)
    : PeriodicSaver(TimeSpan.FromSeconds(10), time)
{
    private const string AddressFile = "listen-address";

    private bool _isRecorded;

    /// <summary>Names the exporter that wrote the directory, if it had another address and none of these
    /// clusters. A site may change either of the two.</summary>
    public static string? DescribeOther(string directory, string listen, IEnumerable<string> clusters)
    {
        try
        {
            var file = Path.Combine(directory, AddressFile);
            var owner = File.ReadAllText(file).Trim();
            using var faults = JsonDocument.Parse(File.ReadAllText(Path.Combine(directory, "faults.json")));
            var stored = faults
                .RootElement.GetProperty("clusters")
                .EnumerateArray()
                .Select(saved => saved.GetProperty("cluster").GetString());
            return owner == listen || stored.Intersect(clusters).Any()
                ? null
                : $"{directory} has the state of the exporter at {TextSanitizer.Clean(owner)}; "
                    + $"if that one is gone for good, delete {file} and restart this one";
        }
        catch (Exception e)
            when (e
                    is IOException
                        or UnauthorizedAccessException
                        or JsonException
                        or KeyNotFoundException
                        or InvalidOperationException
            )
        {
            return null; // 2.0.0 recorded no address, and a damaged file is set aside later
        }
    }

    protected override bool Restore()
    {
        Save(isFinal: false);
        return !_isRecorded;
    }

    /// <summary>At the start, the disk may be full, or the previous exporter may still hold the lock.</summary>
    protected override void Save(bool isFinal) =>
        _isRecorded =
            _isRecorded || (storage.TryLock() && storage.TryWrite(AddressFile, Encoding.UTF8.GetBytes(listen + "\n")));
}
