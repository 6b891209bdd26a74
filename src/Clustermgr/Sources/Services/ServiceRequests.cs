using Clustermgr.Client;
using Clustermgr.Sources.Switches;
using Refit;

namespace Clustermgr.Sources.Services;

public static class ServiceRequests
{
    private static readonly ResponseFormat<ServiceList> Services = new(ServiceListParser.Parse);
    private static readonly ResponseFormat<CodeMode[]> OwnModes = new(CodeModeParser.ParseOwn, static (status, error) =>
        SwitchRequests.IsUnset(status, error) ? [] : null
    );

    extension(ClustermgrClient client)
    {
        /// <summary>Lists every registered instance of every service, including dead instances.</summary>
        public Task<Answer<ServiceList>> ListServicesAsync(CancellationToken ct) =>
            client.AskAsync("/service/list", Services, client.Get<IServiceReads>().ListAsync, ct);

        /// <summary>Lists the live instances of one service.</summary>
        /// <param name="name">In upper case: BLOBNODE, PROXY, SCHEDULER or WORKER.</param>
        public Task<Answer<ServiceList>> GetServiceAsync(string name, CancellationToken ct) =>
            client.AskAsync(
                $"/service/get?name={name}",
                Services,
                stop => client.Get<IServiceReads>().GetAsync(name, stop),
                ct
            );

        /// <param name="own">The definitions for names that CubeFS does not have built in.</param>
        public Task<Answer<CodeModePolicies>> GetCodeModesAsync(ImmutableArray<CodeMode> own, CancellationToken ct) =>
            client.AskAsync(
                $"/config/get?key={CodeModeParser.Key}",
                new ResponseFormat<CodeModePolicies>(
                    body => CodeModeParser.Parse(body, own),
                    static (status, error) => SwitchRequests.IsUnset(status, error) ? CodeModePolicies.None : null
                ),
                stop => client.Get<IConfigReads>().GetAsync(CodeModeParser.Key, stop),
                ct
            );

        public Task<Answer<CodeMode[]>> GetOwnCodeModesAsync(CancellationToken ct) =>
            client.AskAsync(
                $"/config/get?key={CodeModeParser.OwnKey}",
                OwnModes,
                stop => client.Get<IConfigReads>().GetAsync(CodeModeParser.OwnKey, stop),
                ct
            );
    }
}

public interface IServiceReads
{
    [Get("/service/list")]
    Task<HttpResponseMessage> ListAsync(CancellationToken ct);

    [Get("/service/get")]
    Task<HttpResponseMessage> GetAsync(string name, CancellationToken ct);
}
