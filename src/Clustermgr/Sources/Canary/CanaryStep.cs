namespace Clustermgr.Sources.Canary;

public enum CanaryStep
{
    Put,
    Get,
    Delete,
}
