using Clustermgr.Analysis;

namespace Clustermgr.Collection;

/// <summary>Called after each update of a cluster's state. Calls never overlap.</summary>
public delegate void AnalysisObserver(ClusterAnalysis before, ClusterAnalysis after);
