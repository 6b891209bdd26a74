using Clustermgr.Client;

namespace Clustermgr.Collection;

public readonly record struct CompletedRequest(
    string Cluster,
    string Member,
    Endpoint Endpoint,
    Outcome Outcome,
    TimeSpan Took,
    string Detail
);
