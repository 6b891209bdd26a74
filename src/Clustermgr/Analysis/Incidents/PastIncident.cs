namespace Clustermgr.Analysis.Incidents;

/// <summary>The worst incident of an earlier round of polls, and when the analysis last found it.</summary>
public sealed record PastIncident(Incident Incident, DateTimeOffset ConfirmedAt);
