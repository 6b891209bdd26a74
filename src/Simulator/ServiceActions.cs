using ClustermgrSimulator.Access;
using ClustermgrSimulator.Scheduling;

namespace ClustermgrSimulator;

/// <summary>The services that are asked themselves, besides the members: blobnodes, schedulers, proxies and access
/// services.</summary>
public static class ServiceActions
{
    /// <summary>The first of the ids under which services are asked.</summary>
    private const ulong FirstService = 1UL << 62;

    private static readonly TimeSpan SlowAnswer = TimeSpan.FromSeconds(2);

    internal static bool IsService(ulong id) => id >= FirstService;

    internal static ulong GetId(int index) => FirstService + (ulong)index;

    internal static SimulatedService GetService(this SimulationState state, ulong id) =>
        state.Services[(int)(id - FirstService)];

    public static void SetSchedulerFault(this SimulatedCluster cluster, SchedulerFault fault) =>
        cluster.Update(() => cluster.State.Scheduler.Fault = fault);

    /// <summary>Stops the progress of repairs and drops, or lets it go on.</summary>
    public static void SetRepairStalled(this SimulatedCluster cluster, bool stalled) =>
        cluster.Update(() => cluster.State.Scheduler.Stalled = stalled);

    /// <summary>Whether proxies keep their active volumes, whose units a drop cannot move.</summary>
    public static void SetVolumesHeld(this SimulatedCluster cluster, bool areHeld) =>
        cluster.Update(() => cluster.State.Volumes.AreHeld = areHeld);

    public static void SetRepairErrors(this SimulatedCluster cluster, double perSecond) =>
        cluster.Update(() => cluster.State.Scheduler.ErrorsPerSecond = perSecond);

    public static void SetAccessTrait(this SimulatedCluster cluster, AccessTraits trait, bool isOn) =>
        cluster.Update(() =>
        {
            var others = cluster.State.Access.Traits & ~trait;
            cluster.State.Access.Traits = isOn ? others | trait : others;
        });

    public static void SetLargeMode(this SimulatedCluster cluster, LargeMode mode) =>
        cluster.Update(() =>
        {
            cluster.State.LargeMode = mode;
            cluster.State.Volumes.SetLargeMode(mode);
        });

    /// <summary>URL of each service that is asked itself, by the id under which it is.</summary>
    public static IReadOnlyDictionary<ulong, Uri> GetServices(this SimulatedCluster cluster) =>
        cluster.Update(() =>
            cluster
                .State.Services.Index()
                .Where(one =>
                    one.Item.Name
                        is SimulatedScheduler.Service
                            or SimulatedAccess.Proxy
                            or SimulatedAccess.Service
                            or ProcessActions.BlobnodeService
                )
                .ToDictionary(one => GetId(one.Index), one => new Uri(one.Item.Host))
        );

    /// <summary>URLs of the access services, one in each IDC.</summary>
    public static IReadOnlyList<Uri> GetAccessServices(this SimulatedCluster cluster) =>
        cluster.Update(() =>
            cluster
                .State.Services.Where(service => service.Name == SimulatedAccess.Service)
                .Select(service => new Uri(service.Host))
                .ToList()
        );

    /// <summary>Sets the address at which a server answers for a member or a service.</summary>
    internal static void SetHost(this SimulatedCluster cluster, ulong id, string hostAndPort)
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

    internal static async Task<SimulatedAnswer> AnswerServiceAsync(
        this SimulatedCluster cluster,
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

    /// <returns>Null if none ever comes.</returns>
    private static SimulatedAnswer? Answer(SimulationState state, SimulatedService service, SimulatedRequest request) =>
        service switch
        {
            _ when state.Drops(service) => null,
            _ when state.Refuses(service) => SimulatedAnswer.Refused,
            { Fault: ProcessFault.Hung } => null,
            _ when request.Path == "/" => new(200, "text/plain", "usage:\n\t/\n\t/metrics\n"u8.ToArray()),
            { Name: ProcessActions.BlobnodeService } => request.Path switch
            {
                "/stat" => state.ListLoadedDisks(service),
                "/metrics" when state.Options.Version >= ServerVersion.V35 => state.ListMetrics(service),
                _ => SimulatedAnswer.UnknownPath,
            },
            { Name: SimulatedAccess.Service } => state.Access.Answer(service, request),
            { Name: SimulatedAccess.Proxy } => SimulatedAnswer.UnknownPath,
            _ when state.Options.SchedulersRun => SchedulerAnswers.Create(
                state.Scheduler,
                request,
                leads: service == state.Services.Find(one => one.Name == SimulatedScheduler.Service),
                state.Options.Version
            ),
            _ => SimulatedAnswer.Refused,
        };
}
