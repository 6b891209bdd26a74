using Clustermgr.Collection;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Logging;

/// <summary>Logs every request to a member at debug level. Other levels log only state changes.</summary>
internal static class RequestLog
{
    public static RequestObserver? CreateObserver(ILogger log) =>
        !log.IsEnabled(LogEventLevel.Debug)
            ? null
            : (in request) =>
            {
                var line = log.ForContext("cluster", request.Cluster)
                    .ForContext("member", request.Member)
                    .ForContext("seconds", request.Took.TotalSeconds)
                    .ForContext("outcome", LabelNames.ToLabel(request.Outcome));
                var endpoint = LabelNames.ToLabel(request.Endpoint);
                if (request.Detail.Length > 0)
                {
                    line.Debug("asked for {Endpoint:l}: {Detail:l}", endpoint, request.Detail);
                }
                else
                {
                    line.Debug("asked for {Endpoint:l}", endpoint);
                }
            };
}
