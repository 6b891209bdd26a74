namespace Clustermgr.Sources.Switches;

public enum SwitchState
{
    /// <summary>The value is exactly "true".</summary>
    Enabled,

    /// <summary>The value is "false", or "Disable" as in older CubeFS documentation.</summary>
    Disabled,

    /// <summary>Any other value, such as "Enable": the server stores it, and the scheduler reads it as off.</summary>
    Ineffective,

    /// <summary>The key was never set, so /config/get returns 404.</summary>
    Unset,

    /// <summary>The switch was not read yet, or its value is stale.</summary>
    Unknown,
}
