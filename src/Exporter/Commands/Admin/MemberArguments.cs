using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Commands.Admin;

internal static class MemberArguments
{
    /// <summary>Reads a member address in clustermgr's format, host:port without a scheme. Adds an error and returns
    /// null if the address is invalid.</summary>
    public static string? ReadAddress(FlagValues values, Option<string> flag, string example)
    {
        if (values.Text(flag) is not { } given)
        {
            values.Errors.Add($"{flag.Name} is missing; write it as {flag.Name}={example}");
            return null;
        }
        if (
            !given.Text.Contains("://", StringComparison.Ordinal)
            && MemberUrl.ParseAddress($"http://{given.Text}").Result is { } url
            && given.Text == url.Label
        )
        {
            return given.Text;
        }
        values.Errors.Add(
            $"{given.Origin} {Quoted.From(given.Text)} is not a host:port; write it without a scheme, such as "
                + example
        );
        return null;
    }

    /// <summary>Reads a node id. Adds an error and returns 0, which is never a node id, if the value is
    /// invalid.</summary>
    public static ulong ReadId(FlagValues values, Option<string> flag)
    {
        var given = values.Text(flag);
        if (
            given is not null
            && ulong.TryParse(given.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var id)
            && id > 0
        )
        {
            return id;
        }
        values.Errors.Add(
            given is null
                ? "--peer is missing; write the node id, such as --peer=4"
                : $"{given.Origin} is {Quoted.From(given.Text)}; write a node id, a number from 1 on"
        );
        return 0;
    }
}
