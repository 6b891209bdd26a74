using System.Reflection;

namespace Clustermgr.Client;

public static class BuildVersion
{
    public static readonly (string Version, string Revision) Current = Parse(
        typeof(BuildVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion
            ?? ""
    );

    public static readonly string UserAgent = $"clustermgr-exporter/{Current.Version}";

    /// <summary>Splits a version such as 0.1.0+revision; a missing part becomes "unknown".</summary>
    public static (string Version, string Revision) Parse(string informational)
    {
        var parts = informational.Split('+', 2);
        return (parts[0] is "" ? "unknown" : parts[0], parts is [_, { Length: > 0 } revision] ? revision : "unknown");
    }
}
