using System.Text.Json;
using System.Text.Json.Serialization;
using Clustermgr.Analysis.Conditions;

namespace Clustermgr.Analysis.Incidents;

/// <summary>The cause of an incident: one of <see cref="Causes"/>, or the condition that no cause explains. Stored
/// state can also have a cause that this version does not know.</summary>
/// <param name="Name">The name used in metrics, the API and stored state, such as member_hangs.</param>
[JsonConverter(typeof(CauseConverter))]
public sealed record Cause(string Name)
{
    // The causes that code refers to. The others stand only in their rows.
    public static readonly Cause Unknown = new("cause_unknown"),
        ClientsHurt = new("clients_hurt"),
        NoVolumes = new("no_volumes"),
        HostsReturn = new("hosts_return"),
        AccessFails = new("access_fails"),
        MembersMisconfigured = new("members_misconfigured");

    /// <summary>A cause is in the first area of which it explains a condition.</summary>
    private static readonly ConditionKind[][] Areas =
    [
        [ConditionKind.MemberDown, ConditionKind.ClusterBlind],
        [
            ConditionKind.BlobnodeDown,
            ConditionKind.ServiceOffline,
            ConditionKind.ConnectionsBlocked,
            ConditionKind.SlowProcess,
        ],
        [
            ConditionKind.DiskBroken,
            ConditionKind.DiskHung,
            ConditionKind.DiskSlow,
            ConditionKind.DiskCorrupt,
            ConditionKind.DropStalled,
            ConditionKind.ShardRequestsFail,
        ],
    ];

    /// <summary>Whether the cause says only that clients fail or recover, which any fault can lead to.</summary>
    public bool IsSymptom => this == Unknown || this == NoVolumes || this == ClientsHurt || this == HostsReturn;

    public bool CanFailClients => IsSymptom || Rows.Any(row => !row.Obstacles.IsEmpty);

    public bool IsAboutDisks => Area == ConditionKind.DiskBroken.Name;

    public bool IsAboutProcesses => Area == ConditionKind.BlobnodeDown.Name;

    /// <summary>Equal for causes that can be diagnoses of one fault, such as a member that is hung and later
    /// dead.</summary>
    public string Area => Array.Find(Areas, area => area.Any(Explains))?[0].Name ?? Name;

    /// <summary>The position of the cause's first row. A cause without a row comes last.</summary>
    internal uint Rank => (uint)Causes.All.IndexOf(Rows.FirstOrDefault()!);

    internal IEnumerable<CauseRow> Rows => Causes.RowsByCause[this];

    public bool Explains(ConditionKind kind) => Rows.Any(row => row.Explains.Contains(kind));

    public override string ToString() => Name;
}

public sealed class CauseConverter : JsonConverter<Cause>
{
    public override Cause Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        new(reader.GetString()!);

    public override void Write(Utf8JsonWriter writer, Cause value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.Name);
}
