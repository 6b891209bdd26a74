namespace ClustermgrSimulator;

/// <summary>Simulates the services that the exporter contacts directly: blobnodes, schedulers, proxies and access
/// services.</summary>
public static class ServiceActions
{
    /// <summary>Services share one id space with the members. Service ids start here, far above any node id.</summary>
    private const ulong FirstService = 1UL << 62;

    private static readonly TimeSpan SlowAnswer = TimeSpan.FromSeconds(2);

    internal static bool IsService(ulong id) => id >= FirstService;

    internal static ulong GetId(int index) => FirstService + (ulong)index;

    extension(SimulationState state)
    {
        internal SimulatedService GetService(ulong id) => state.Services[(int)(id - FirstService)];
    }

    extension(SimulatedCluster cluster)
    {
        public void SetAccessTrait(AccessTraits trait, bool isOn) =>
            cluster.Update(() =>
            {
                var others = cluster.State.Access.Traits & ~trait;
                cluster.State.Access.Traits = isOn ? others | trait : others;
            });

        public void SetLargeMode(LargeMode mode) =>
            cluster.Update(() =>
            {
                cluster.State.LargeMode = mode;
                cluster.State.Volumes.SetLargeMode(mode);
            });

        /// <summary>Returns the URL of each service that handles HTTP requests, by service id.</summary>
        public IReadOnlyDictionary<ulong, Uri> GetServices() =>
            cluster.Update(() =>
                cluster
                    .State.Services.Index()
                    .Where(service =>
                        service.Item.Name
                            is SimulatedScheduler.Service
                                or SimulatedAccess.Proxy
                                or SimulatedAccess.Service
                                or ProcessActions.BlobnodeService
                    )
                    .ToDictionary(service => GetId(service.Index), service => new Uri(service.Item.Host))
            );

        public IReadOnlyList<Uri> GetAccessServices() =>
            cluster.Update(() =>
                cluster
                    .State.Services.Where(service => service.Name == SimulatedAccess.Service)
                    .Select(service => new Uri(service.Host))
                    .ToList()
            );

        /// <summary>Sets the address of a member or service to the real socket that serves it.</summary>
        internal void SetHost(ulong id, string hostAndPort)
        {
            if (!IsService(id))
            {
                cluster.UpdateMember(id, member => member.HttpHost = hostAndPort);
                return;
            }
            cluster.Update(() =>
            {
                var index = (int)(id - FirstService);
                if (cluster.State.FindBlobnode(cluster.State.Services[index]) is { } blobnode)
                {
                    blobnode.Url = $"http://{hostAndPort}";
                }
                cluster.State.Services[index] = cluster.State.Services[index] with { Host = $"http://{hostAndPort}" };
            });
        }

        internal async Task<SimulatedAnswer> AnswerServiceAsync(
            ulong id,
            SimulatedRequest request,
            CancellationToken ct
        )
        {
            if (cluster.Update(() => cluster.State.GetService(id)).Fault == ProcessFault.Slow)
            {
                await Task.Delay(SlowAnswer, cluster.Clock, ct);
            }
            var answer = cluster.Update(() => Answer(cluster.State, cluster.State.GetService(id), request));
            if (answer is null)
            {
                await Task.Delay(Timeout.InfiniteTimeSpan, ct);
            }
            return answer!;
        }
    }

    /// <summary>Builds a service's response. Returns null if the service never responds.</summary>
    private static SimulatedAnswer? Answer(SimulationState state, SimulatedService service, SimulatedRequest request) =>
        service switch
        {
            _ when state.Drops(service) => null,
            _ when state.Refuses(service) => Refuse(state, service),
            { Fault: ProcessFault.Hung } => null,
            { Fault: ProcessFault.LocalOnly } when request.Path == "/" => new(
                403,
                "text/plain",
                "profile endpoints are only accessible from localhost\n"u8.ToArray()
            ),
            _ when request.Path == "/" => new(200, "text/plain", "usage:\n\t/\n\t/metrics\n"u8.ToArray()),
            { Name: ProcessActions.BlobnodeService } => request.Path switch
            {
                "/stat" => state.ListLoadedDisks(service),
                var path when path.StartsWith("/shard/stat/", StringComparison.Ordinal) => state.FindShard(path),
                "/inspect/stat" when state.Options.Has(Difference.InspectionProgress) => state.ListInspections(service),
                var path
                    when path.StartsWith("/inspect/stat/diskid/", StringComparison.Ordinal)
                        && state.Options.Has(Difference.StoredBadShards) => state.CountBadShards(
                    service,
                    path.Split('/')[^1]
                ),
                "/metrics" when service.Fault == ProcessFault.NoMetrics => SimulatedAnswer.Empty(500),
                "/metrics" when service.Fault == ProcessFault.SignIn => new(200, "text/plain", "Sign in\n"u8.ToArray()),
                "/metrics" => state.ListMetrics(service),
                _ => SimulatedAnswer.UnknownPath,
            },
            { Name: SimulatedAccess.Service } => state.Access.Answer(service, request),
            { Name: SimulatedAccess.Proxy } => SimulatedAnswer.UnknownPath,
            _ when state.Options.SchedulersRun => new SchedulerAnswers(state).Create(service, request),
            _ => SimulatedAnswer.Refused,
        };

    private static SimulatedAnswer Refuse(SimulationState state, SimulatedService service)
    {
        if (!service.Online)
        {
            state.Access.Traffic.Restart(service.Host);
        }
        return SimulatedAnswer.Refused;
    }
}
