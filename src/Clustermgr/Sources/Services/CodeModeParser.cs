using Clustermgr.Formatting;
using Clustermgr.Parsing;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Sources.Services;

/// <summary>Parses the config keys code_mode, which lists enabled and disabled code modes, and code_mode_extend, which
/// defines those of the site. Both are JSON inside a JSON string.</summary>
internal static class CodeModeParser
{
    public const string Key = "code_mode",
        OwnKey = "code_mode_extend";

    /// <summary>The positions of a volume's units are the bits of a 64-bit number.</summary>
    private const int MaxUnits = 63;

    /// <param name="utf8">"[{\"mode_name\":\"EC6P6\",\"min_size\":0,\"max_size\":50331648,\"enable\":true,…}]"</param>
    public static Parsed<CodeModePolicies> Parse(ReadOnlyMemory<byte> utf8, ImmutableArray<CodeMode> own) =>
        JsonBody.Parse(utf8, value => ReadInner(value, list => ReadPolicies(list, own)) ?? CodeModePolicies.None);

    /// <summary>An impossible definition is skipped, so its code mode stays unknown.</summary>
    public static Parsed<CodeMode[]> ParseOwn(ReadOnlyMemory<byte> utf8) =>
        JsonBody.Parse(utf8, value =>
            ReadInner(value, list => list.EnumerateArray().Select(ReadDefinition).Where(IsPossible).ToArray()) ?? []
        );

    private static T? ReadInner<T>(JsonElement value, Func<JsonElement, T> read)
        where T : class => JsonBody.Read(Encoding.UTF8.GetBytes(SwitchParser.ReadText(value)), read);

    private static CodeModePolicies ReadPolicies(JsonElement list, ImmutableArray<CodeMode> own)
    {
        var policies = list.EnumerateArray()
            .ToLookup(
                policy => policy.GetProperty("enable").GetBoolean(),
                policy => new CodeModePolicy(
                    FindMode(policy.GetProperty("mode_name").GetString() ?? ""),
                    ReadSize(policy, "min_size", 0),
                    ReadSize(policy, "max_size", long.MaxValue)
                )
            );
        return new([.. policies[true]]) { Disabled = [.. policies[false].Select(policy => policy.Mode)], Own = own };

        CodeMode? FindMode(string name) => CodeMode.Find(name) ?? own.FirstOrDefault(mode => mode.Name == name);
    }

    private static CodeMode ReadDefinition(JsonElement mode)
    {
        var name = MemberText.Truncate(mode.GetProperty("name").GetString() ?? "", out _);
        return new(Read("code_mode"), name, Read("n"), Read("m"), Read("l"), Read("put_quorum"), Read("az_count"));

        int Read(string field) => mode.TryGetProperty(field, out var value) ? value.GetByte() : 0;
    }

    private static bool IsPossible(CodeMode mode) =>
        mode is { Number: > 0, Data: > 0, Azs: > 0, PutQuorum: > 0, Units: <= MaxUnits }
        && mode.PutQuorum <= mode.Data + mode.Parity;

    private static long ReadSize(JsonElement policy, string name, long otherwise) =>
        policy.TryGetProperty(name, out var size) && size.TryGetInt64(out var bytes) ? bytes : otherwise;
}
