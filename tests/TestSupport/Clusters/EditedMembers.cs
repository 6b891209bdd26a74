namespace ClustermgrExporter.Tests.Support;

/// <summary>Modifies responses to produce states that the simulator cannot. Also gives each member an alias:
/// node-2:9998 is 10.0.0.2:9998.</summary>
internal sealed class EditedMembers(HttpMessageHandler members, List<AnswerEdit> edits) : DelegatingHandler(members)
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken ct)
    {
        if (request.RequestUri!.Host.StartsWith("node-", StringComparison.Ordinal))
        {
            request.RequestUri = new(
                request.RequestUri.OriginalString.Replace("//node-", "//10.0.0.", StringComparison.Ordinal)
            );
        }
        var answer = await base.SendAsync(request, ct);
        if (edits.Count == 0)
        {
            return answer;
        }
        var member = request.RequestUri.Authority;
        var path = request.RequestUri.AbsolutePath;
        foreach (
            var edit in edits
                .Where(edit =>
                    (
                        $"{path}/".StartsWith($"{edit.Path}/", StringComparison.Ordinal)
                        || request.RequestUri.PathAndQuery == edit.Path
                    ) && (edit.Member is null || edit.Member == member)
                )
                .ToList()
        )
        {
            if (edit.Certificate is { } certificate)
            {
                CertificateExpiry.Set(request, certificate);
                continue;
            }
            if (edit.Pause is { } pause)
            {
                await pause();
            }
            if (edit.Status is { } status)
            {
                answer.StatusCode = status;
                continue;
            }
            var body = JsonNode.Parse(await answer.Content.ReadAsStringAsync(ct))!;
            edit.Change(body);
            answer.Content = new ByteArrayContent(Encoding.UTF8.GetBytes(body.ToJsonString()));
        }
        return answer;
    }
}
