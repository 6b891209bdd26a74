using Refit;

namespace Clustermgr.Sources.Stat;

public static class StatRequests
{
    private static readonly ResponseFormat<StatReading> Stat = new(StatParser.Parse, IsUniversal: true);

    /// <summary>Requests /stat, which a member serves from its local state even without a quorum.</summary>
    public static async Task<Answer<StatReading>> GetStatAsync(this ClustermgrClient client, CancellationToken ct)
    {
        DateTimeOffset? expiry = null;
        bool? isAccepted = null;
        var answer = await client.AskAsync(
            Stat,
            async stop =>
            {
                var response = await client.Get<IStatReads>().GetStatAsync(accepted => isAccepted = accepted, stop);
                expiry = CertificateExpiry.Get(response);
                return response;
            },
            ct
        );
        return answer with
        {
            Value = answer.Value is { } stat ? stat with { CertificateExpiresAt = expiry } : null,
            Unresponsiveness =
                answer.Outcome != Outcome.Timeout || isAccepted is null ? answer.Unresponsiveness
                : isAccepted.Value ? Unresponsiveness.Hangs
                : Unresponsiveness.Unreachable,
        };
    }
}

public interface IStatReads
{
    /// <param name="onConnecting">See <see cref="ClustermgrTransport.OnConnecting"/>.</param>
    [Get("/stat")]
    Task<HttpResponseMessage> GetStatAsync(
        [Property(ClustermgrTransport.OnConnecting)] Action<bool> onConnecting,
        CancellationToken ct
    );
}
