using Clustermgr.Client;
using Clustermgr.Configuration;

namespace Clustermgr.Sources.Stat;

public static class StatRequests
{
    private static readonly ResponseFormat<StatReading> Stat = new(StatParser.Parse, IsUniversal: true);

    extension(ClustermgrClient client)
    {
        /// <summary>Requests /stat, which a member serves from its local state even without a quorum.</summary>
        public async Task<Answer<StatReading>> GetStatAsync(CancellationToken ct)
        {
            CertificateValidity? certificate = null;
            bool? isAccepted = null;
            var answer = await client.AskAsync(
                "/stat",
                Stat,
                async stop =>
                {
                    var response = await client.Get<IStatReads>().GetStatAsync(accepted => isAccepted = accepted, stop);
                    certificate = CertificateExpiry.Get(response);
                    return response;
                },
                ct
            );
            return answer with
            {
                Value = answer.Value is { } stat ? stat with { Certificate = certificate } : null,
                Unresponsiveness =
                    answer.Outcome != Outcome.Timeout || isAccepted is null ? answer.Unresponsiveness
                    : isAccepted.Value ? Unresponsiveness.Hangs
                    : Unresponsiveness.Unreachable,
            };
        }

        /// <summary>Turns a successful response into a failure if new connections to the same address reach other
        /// members. With three members behind a load balancer, eight connections miss that once in 2,000
        /// times.</summary>
        public async Task<Answer<StatReading>> RejectLoadBalancerAsync(Answer<StatReading> answer, CancellationToken ct)
        {
            const string Reason =
                "this address leads to a different member on each connection, like a load balancer or a Service that is "
                + "not headless; list each member by its own address";
            for (var connection = 0; connection < 8 && answer.Value is { } first; connection++)
            {
                var next = await client.AskAsync("/stat", Stat, client.Get<IStatReads>().GetStatAndDisconnectAsync, ct);
                if (next.Value is null)
                {
                    break;
                }
                if (next.Value.Raft.NodeId != first.Raft.NodeId)
                {
                    return answer with
                    {
                        Outcome = Outcome.HttpError,
                        Value = null,
                        Detail = Reason,
                        Reason = Reason,
                        AddressHint = AddressHint.LoadBalancer,
                    };
                }
            }
            return answer;
        }
    }
}
