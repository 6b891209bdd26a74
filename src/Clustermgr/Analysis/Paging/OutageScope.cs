namespace Clustermgr.Analysis.Paging;

/// <summary>How far an outage reaches. The names are the values of the label scope.</summary>
public enum OutageScope
{
    Cluster,
    Local,
    Disk,
}
