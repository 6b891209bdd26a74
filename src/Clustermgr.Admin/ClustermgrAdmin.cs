using Clustermgr.Client;

namespace Clustermgr.Admin;

/// <summary>The only code that sends writes to clustermgr. Each write is sent once, on its own connection.</summary>
internal sealed class ClustermgrAdmin(HttpMessageHandler transport, ClientOptions options, TimeProvider time)
{
    /// <summary>Exceeds the 30 s after which a member gives up forwarding a write to a dead leader.</summary>
    public static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(35);

    private const int ProposeFailed = 906;

    private readonly IClustermgrWrites _api = HttpApi.Create<IClustermgrWrites>(transport, options, time);

    public async Task<WriteReply> SendAsync(WriteRequest write, CancellationToken ct)
    {
        using var content = new SendOnceContent(write.Body);
        int? status = null;
        var error = new byte[ErrorBody.MaxBytes];
        var failure = "";
        try
        {
            await Deadline.RunAsync(
                async stop =>
                {
                    using var response = await _api.SendAsync(write.Path[1..], content, stop);
                    status = (int)response.StatusCode;
                    var body = await response.Content.ReadAsStreamAsync(stop);
                    return await body.ReadAtLeastAsync(error, error.Length, throwOnEndOfStream: false, stop);
                },
                options.Timeout,
                time,
                ct
            );
        }
        catch (Exception e) when (HttpApi.IsFailure(e))
        {
            failure =
                ct.IsCancellationRequested ? "interrupted while waiting for the response"
                : e is TimeoutException ? $"no answer within {options.Timeout.TotalSeconds} s"
                : TransportFailure.FromException(e, options.BaseUrl.Scheme).Detail;
        }
        // The status code decides the outcome, even if the body is incomplete.
        var answer = status is { } known
            ? CreateAnswer(known, ErrorBody.Parse(error.AsMemory().TrimEnd((byte)0)))
            // An abandoned request may still try to send its body. Withdraw prevents that.
            : new WriteReply(content.Withdraw() ? WriteOutcome.NotSent : WriteOutcome.Unknown, failure);
        return answer with { Sentence = options.Sanitize(answer.Sentence) };
    }

    private WriteReply CreateAnswer(int status, ErrorBody error)
    {
        // Some clustermgr versions report raft errors in the body of a 200 response.
        if (status == 200 && ErrorResponse.FromRaft(status, error) is null)
        {
            return new WriteReply(WriteOutcome.Accepted, "200");
        }
        var detail = error.IsMarkup
            ? ErrorResponse.DescribeMarkupPage(status)
            : ErrorResponse.FromStatus(status, error).Detail;
        return status switch
        {
            403 => new WriteReply(WriteOutcome.Refused, ErrorResponse.DescribeTokenRefusal(options)),
            // The proposal is in the leader's log, and will be committed if the quorum returns.
            ProposeFailed => new WriteReply(
                WriteOutcome.Unknown,
                $"{detail}; it reached no majority in time, and may take effect later"
            ),
            // Forwarding or a proxy failed, but the leader may still have received the write.
            >= 500 and < 600 => new WriteReply(WriteOutcome.Unknown, detail),
            _ => new WriteReply(WriteOutcome.Refused, detail),
        };
    }
}

/// <param name="Sentence">A description of the outcome, without secrets and without a final period.</param>
internal sealed record WriteReply(WriteOutcome Outcome, string Sentence);
