using Clustermgr.Client;

namespace Clustermgr.Sources.Switches;

public static class SwitchRequests
{
    private static readonly ResponseFormat<SwitchReading> Switch = new(SwitchParser.Parse, static (status, error) =>
        IsUnset(status, error) ? new SwitchReading(null) : null
    );

    extension(ClustermgrClient client)
    {
        /// <summary>Reads a switch. The read is linearizable: it costs a quorum round trip, and hangs without a
        /// quorum.</summary>
        public Task<Answer<SwitchReading>> GetSwitchAsync(string key, CancellationToken ct) =>
            client.AskAsync(
                $"/config/get?key={key}",
                Switch,
                stop => client.Get<IConfigReads>().GetAsync(key, stop),
                ct
            );
    }

    /// <summary>Only clustermgr's own 404 means that the key is unset; the 404 of an unknown path, or of a proxy, does
    /// not.</summary>
    internal static bool IsUnset(int status, string error) => status == 404 && error == "Not Found";
}
