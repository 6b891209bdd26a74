using Clustermgr.Parsing;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Sources.Services;

/// <summary>Parses the config key code_mode, which lists enabled and disabled code modes as JSON inside a JSON
/// string.</summary>
internal static class CodeModeParser
{
    public const string Key = "code_mode";

    /// <param name="utf8">"[{\"mode_name\":\"EC6P6\",\"min_size\":0,\"max_size\":50331648,\"enable\":true,…}]"</param>
    public static CodeModePolicies? Parse(ReadOnlyMemory<byte> utf8, out string reason) =>
        JsonBody.Parse(
            utf8,
            value =>
                JsonBody.Read(Encoding.UTF8.GetBytes(SwitchParser.ReadText(value)), FindEnabled)
                ?? CodeModePolicies.None,
            out reason
        );

    private static CodeModePolicies FindEnabled(JsonElement policies) =>
        new([
            .. policies
                .EnumerateArray()
                .Where(policy => policy.GetProperty("enable").GetBoolean())
                .Select(policy => new CodeModePolicy(
                    ReadMode(policy),
                    ReadSize(policy, "min_size", 0),
                    ReadSize(policy, "max_size", long.MaxValue)
                )),
        ])
        {
            Disabled =
            [
                .. policies
                    .EnumerateArray()
                    .Where(policy => !policy.GetProperty("enable").GetBoolean())
                    .Select(ReadMode),
            ],
        };

    private static CodeMode? ReadMode(JsonElement policy) =>
        CodeMode.Find(policy.GetProperty("mode_name").GetString() ?? "");

    private static long ReadSize(JsonElement policy, string name, long otherwise) =>
        policy.TryGetProperty(name, out var size) && size.TryGetInt64(out var bytes) ? bytes : otherwise;
}
