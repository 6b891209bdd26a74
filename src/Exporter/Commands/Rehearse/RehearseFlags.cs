using Clustermgr.Client;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Commands.Demo;
using ClustermgrExporter.Configuration;
using ClustermgrSimulator.Scenarios;

namespace ClustermgrExporter.Commands.Rehearse;

/// <summary>The flags of rehearse, and their validation.</summary>
internal sealed partial class RehearseFlags
{
    private readonly Argument<string> _scenario = new("SCENARIO")
    {
        Arity = ArgumentArity.ZeroOrOne,
        Description = $"What happens: {Names}",
        CompletionSources = { Names.Split(", ") },
    };

    private readonly Option<string> _cluster = Flag.Text(
        "--cluster=NAME",
        "Name of the simulated cluster; must contain the word rehearsal, unless alerts are sent to Alertmanager."
    );

    private readonly Option<string> _alertmanager = Flag.Text(
        "--alertmanager.url=URL",
        "Send the alerts to this Alertmanager, instead of serving metrics. Example: "
            + "--alertmanager.url=http://127.0.0.1:9093"
    );

    private readonly LoginFlags _login = new("alertmanager");

    private readonly Option<string> _authority = Flag.Text(
        "--alertmanager.ca-file=FILE",
        "PEM file with its CA certificate (default: the system's)."
    );

    private readonly Option<string> _duration = Flag.Text(
        "--duration=DURATION",
        "How long it lasts (default: until every page has fired). Example: --duration=10m"
    );

    private readonly Option<bool> _force = Flag.Switch(
        "--force",
        "Rehearse even under a name that may be a real cluster's, or while that cluster has real alerts"
    );

    private static string Names => string.Join(", ", Scenario.All.Select(scenario => scenario.Name));

    public ImmutableArray<Symbol> All =>
        [_scenario, _cluster, _alertmanager, .. _login.All, _authority, _duration, _force];

    public RehearsalPlan? Read(FlagValues values)
    {
        Scenario? scenario = null;
        if (values.Parse.GetValue(_scenario) is { Length: > 0 } name)
        {
            scenario = SimulationFlags.ParseScenario(name, "", values.Errors);
        }
        else
        {
            values.Errors.Add($"no scenario is named; there are: {Names}");
        }
        var alertmanager = values.Read<Uri>(_alertmanager, ParseAlertmanager);
        var force = values.IsSet(_force);
        var cluster = values.Text(_cluster);
        if (cluster is null)
        {
            values.Errors.Add(
                "no cluster is named; choose a name for the simulated cluster, such as --cluster=prod-z0-rehearsal"
            );
        }
        else if (ClusterReader.ValidateName(cluster.Text) is { Length: > 0 } error)
        {
            values.Errors.Add($"{cluster.Origin} {error}");
        }
        // Prometheus would merge the simulated series with those of a real cluster of the same name. Half of the real
        // members would then look down, or a real page would be lost.
        else if (alertmanager is null && !force && values.Text(_alertmanager) is null && !IsRehearsal(cluster.Text))
        {
            values.Errors.Add(
                $"{cluster.Origin} {Quoted.From(cluster.Text)} may be a real cluster's name, whose metrics a "
                    + $"Prometheus would mix with the simulated ones; "
                    + $"choose one with the word rehearsal, as {Quoted.From($"{cluster.Text}-rehearsal")}, or --force "
                    + $"it where no real one is scraped"
            );
        }
        var duration = values.Read<TimeSpan?>(_duration, DurationText.Parse);
        var login = _login.Read(values);
        var tls = values.Read<TlsOptions>(_authority, ExporterAddress.ReadAuthority) is null
            ? null
            : new TlsConfig(values.Text(_authority)!.Text, null, null, null, false);
        return values.Errors.Count > 0
            ? null
            : new RehearsalPlan(
                scenario!,
                cluster!.Text,
                alertmanager is null
                    ? null
                    : new(alertmanager)
                    {
                        Login = login,
                        Tls = tls,
                        Timeout = TimeSpan.FromSeconds(3),
                    },
                duration,
                force
            );
    }

    /// <summary>Whether a cluster name contains the word "rehearsal". alerts/prometheus.example.yaml uses the same
    /// pattern.</summary>
    public static bool IsRehearsal(string cluster) => Word().IsMatch(cluster);

    /// <summary>The error does not repeat the URL, which may contain a password.</summary>
    private static Parsed<Uri> ParseAlertmanager(string text) =>
        WebUrl.ParsePlain(text) is { } url
            ? url
            : new Invalid("is not a valid URL; write scheme, host and port, such as http://127.0.0.1:9093");

    [GeneratedRegex("^(.*[^a-zA-Z0-9])?rehearsal([^a-zA-Z0-9].*)?$")]
    private static partial Regex Word();
}
