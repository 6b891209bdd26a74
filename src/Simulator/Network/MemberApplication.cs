using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;

namespace ClustermgrSimulator.Network;

/// <summary>Dispatches each Kestrel request to the simulated member that accepted the connection.</summary>
internal sealed class MemberApplication(TimeProvider clock) : IHttpApplication<IFeatureCollection>
{
    public IFeatureCollection CreateContext(IFeatureCollection contextFeatures) => contextFeatures;

    public void DisposeContext(IFeatureCollection context, Exception? exception) { }

    public async Task ProcessRequestAsync(IFeatureCollection context)
    {
        var items = context.GetRequiredFeature<IConnectionItemsFeature>().Items;
        var member = (ServerEndpoint)items[typeof(ServerEndpoint)]!;
        var aborted = context.GetRequiredFeature<IHttpRequestLifetimeFeature>().RequestAborted;
        try
        {
            var request = context.GetRequiredFeature<IHttpRequestFeature>();
            using var body = new MemoryStream();
            await request.Body.CopyToAsync(body, aborted);
            var answer = await member.Cluster.AnswerAsync(
                member.Id,
                request.Method,
                request.Path + request.QueryString,
                request.Headers[Authentication.Header],
                body.GetBuffer().AsMemory(0, (int)body.Length),
                aborted
            );
            if (answer.Delivery is Delivery.Refused or Delivery.Reset)
            {
                context.GetRequiredFeature<IHttpRequestLifetimeFeature>().Abort();
                return;
            }
            SendHead(context.GetRequiredFeature<IHttpResponseFeature>(), answer);
            await SendBodyAsync(context.GetRequiredFeature<IHttpResponseBodyFeature>().Stream, answer, aborted);
        }
        catch (Exception e) when (e is OperationCanceledException or IOException && aborted.IsCancellationRequested)
        {
            // The client disconnected, or the member was killed.
        }
    }

    private static void SendHead(IHttpResponseFeature response, SimulatedAnswer answer)
    {
        response.StatusCode = answer.Status;
        response.ReasonPhrase = string.Create(CultureInfo.InvariantCulture, $"status code {answer.Status}");
        response.Headers.ContentType = answer.ContentType;
        response.Headers.ContentLength = answer.Body.Length;
    }

    private async Task SendBodyAsync(Stream response, SimulatedAnswer answer, CancellationToken aborted)
    {
        if (answer.Delivery == Delivery.Whole)
        {
            await response.WriteAsync(answer.Body, aborted);
            return;
        }
        await response.FlushAsync(aborted);
        // For Delivery.Half, fewer bytes are sent than announced, which makes Kestrel close the connection.
        await new FaultyStream(answer, clock).CopyToAsync(response, aborted);
    }
}
