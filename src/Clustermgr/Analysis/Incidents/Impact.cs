namespace Clustermgr.Analysis.Incidents;

/// <summary>The impact of an incident, worst first. The names are the values of the "harm" label.</summary>
public enum Impact
{
    /// <summary>Losing one more volume unit would lose data.</summary>
    DataAtRisk,

    /// <summary>No client can write, or no client can read.</summary>
    AllClients,

    SomeClients,

    /// <summary>Client requests will start to fail within minutes.</summary>
    ClientsSoon,

    /// <summary>The cluster is degraded: there is no client impact until the next failure.</summary>
    LessRedundancy,

    None,
}
