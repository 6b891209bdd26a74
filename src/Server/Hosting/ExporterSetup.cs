using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Storage;

namespace ClustermgrExporter.Hosting;

/// <summary>The inputs of the exporter's services. The log and the clock are not registered by their own types, which
/// an embedding application may use.</summary>
internal sealed record ExporterSetup(ExporterConfig Config, ServerOptions Options, ILogger Log, TimeProvider Time)
{
    /// <summary>The file descriptor limit of the process; null if there is none.</summary>
    public long? Descriptors { get; init; }

    /// <summary>Re-reads secrets and certificates; null in the demo, which has none.</summary>
    public Func<ConfigResult>? ReadFiles { get; init; }

    /// <summary>The directory of the options, if it is locked already.</summary>
    public StorageDirectory? ClaimedStorage { get; init; }

    /// <summary>Null to send no alerts.</summary>
    public AlertingConfig? Alerting { get; init; }

    /// <summary>Handles POST /-/reload, and returns whether the configuration was valid.</summary>
    public Func<Task<bool>> Reload { get; set; } = () => Task.FromResult(false);
}
