namespace Clustermgr.Sources.Switches;

/// <param name="Raw">The string that /config/get returned; null if the key is unset (404).</param>
public sealed record SwitchReading(string? Raw);
