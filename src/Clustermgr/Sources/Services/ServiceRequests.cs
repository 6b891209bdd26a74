using Clustermgr.Client;
using Clustermgr.Sources.Switches;

namespace Clustermgr.Sources.Services;

public static class ServiceRequests
{
    private static readonly ResponseFormat<ServiceList> Services = new(ServiceListParser.Parse);
    private static readonly ResponseFormat<CodeModePolicies> CodeModes = new(
        CodeModeParser.Parse,
        static (status, error) => SwitchRequests.IsUnset(status, error) ? CodeModePolicies.None : null
    );

    /// <summary>Lists every registered instance of every service, including dead instances.</summary>
    public static Task<Answer<ServiceList>> ListServicesAsync(this ClustermgrClient client, CancellationToken ct) =>
        client.AskAsync(Services, client.Get<IServiceReads>().ListAsync, ct);

    /// <summary>Lists the live instances of one service.</summary>
    /// <param name="name">In upper case: BLOBNODE, PROXY, SCHEDULER, WORKER or SHARDNODE.</param>
    public static Task<Answer<ServiceList>> GetServiceAsync(
        this ClustermgrClient client,
        string name,
        CancellationToken ct
    ) => client.AskAsync(Services, stop => client.Get<IServiceReads>().GetAsync(name, stop), ct);

    public static Task<Answer<CodeModePolicies>> GetCodeModesAsync(
        this ClustermgrClient client,
        CancellationToken ct
    ) => client.AskAsync(CodeModes, stop => client.Get<IConfigReads>().GetAsync(CodeModeParser.Key, stop), ct);
}
