using Clustermgr.Admin;
using Clustermgr.Configuration;
using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Hosting;

namespace ClustermgrExporter.Commands.Serve;

/// <summary>The flag --config.check, which validates the configuration and prints what it means.</summary>
internal static class ConfigCheck
{
    public static int Run(ServeOptions options, AdminSession session) =>
        Math.Max(CheckWeb(options.Server.WebConfigFile, session), Check(options.Source!, session));

    private static int Check(ConfigSource source, AdminSession session)
    {
        var output = session.Out;
        var result = source.Load(session.Environment);
        session.Fail(result.Errors.Concat(result.Warnings.Select(warning => $"warning: {warning}")));
        if (result.Config is not { } config)
        {
            session.WriteError($"{source.Name} is not valid: {Pluralizer.Count(result.Errors.Length, "error")}");
            return source.File is null ? ExitCodes.Usage : ExitCodes.Failed;
        }

        if (result.RulesFailure.Length > 0)
        {
            session.WriteError(
                $"{config.Rules!.Path} does not work with this exporter: {result.RulesFailure}; install the rules that "
                    + $"it prints: {RulesFile.GetPrintCommand(source.File, config.Rules.Path)}"
            );
            return ExitCodes.Failed;
        }

        var names = config.Clusters.Sum(cluster => cluster.Sources.Length);
        output.WriteLine(
            $"{source.Name} is valid: {Pluralizer.Count(config.Clusters.Length, "cluster")}, "
                + Pluralizer.Count(config.Clusters.Sum(cluster => cluster.Members.Length), "member")
                + (names > 0 ? $", {Pluralizer.Count(names, "DNS name")}" : "")
                + (result.Warnings.Length > 0 ? $", {Pluralizer.Count(result.Warnings.Length, "warning")}" : "")
        );
        output.WriteLine(
            $"  polls every {DurationText.Format(config.PollInterval)}, timeout {DurationText.Format(config.Timeout)}; "
                + $"task switches every {DurationText.Format(config.TaskInterval)}, "
                + $"disks every {DurationText.Format(config.DiskInterval)}, "
                + $"services every {DurationText.Format(config.ServiceInterval)}"
                + Every("the scheduler", config.SchedulerInterval)
                + Every("blobnodes", config.ProbeInterval)
                + Every("all volumes", config.VolumeScanInterval)
        );
        output.WriteLine(FormatPaging(config.Paging));
        // Only warn: the process that will serve may have a different file descriptor limit.
        if (DescriptorBudget.FindProblem(config, DescriptorBudget.RaiseLimit()) is { } problem)
        {
            session.WriteError($"warning: {problem}");
        }
        output.WriteLine(
            $"  needs up to {DescriptorBudget.GetRequired(config)} file descriptors (LimitNOFILE in a systemd unit, "
                + "--ulimit nofile of a container)"
        );
        foreach (var cluster in config.Clusters)
        {
            output.WriteLine(FormatCluster(cluster));
        }
        if (result.Alerting is { } alerting)
        {
            output.WriteLine(
                $"  sends alerts to {string.Join(", ", alerting.Alertmanagers.Select(alertmanager => alertmanager.Url))} "
                    + (
                        alerting.SendAlways
                            ? "always"
                            : $"while nobody has scraped for {DurationText.Format(alerting.UnscrapedAfter)}"
                    )
            );
        }
        return ExitCodes.Done;
    }

    private static int CheckWeb(string? file, AdminSession session)
    {
        if (file is null)
        {
            return ExitCodes.Done;
        }
        var read = WebConfigReader.Load(file, TimeProvider.System);
        session.Fail(read.Errors.Concat(read.Warnings.Select(warning => $"warning: {warning}")));
        if (read.Config is not { } config)
        {
            session.WriteError($"{file} is not valid: {Pluralizer.Count(read.Errors.Length, "error")}");
            return ExitCodes.Failed;
        }
        session.Out.WriteLine(
            $"{file} is valid: {(config.Tls is null ? "plain HTTP" : $"TLS, {config.Tls.Clients}")}, "
                + (
                    config.Users.IsEmpty
                        ? "no password is asked for"
                        : $"passwords of {Pluralizer.Count(config.Users.Count, "user")}"
                )
        );
        return ExitCodes.Done;
    }

    private static string FormatPaging(PagingSettings paging) =>
        $"  pages if {paging.FailingPercent}% of requests fail, or {paging.ExpiredPercent}% of an IDC's disks expire; "
        + $"resolves after {DurationText.Format(paging.HoldDown)}"
        + string.Concat(
            paging
                .Delays.OrderBy(delay => delay.Value)
                .Select(delay => $"; {delay.Key.Key} waits {DurationText.Format(delay.Value)}")
        );

    private static string FormatCluster(ClusterConfig cluster)
    {
        string[] access =
        [
            .. cluster.Access.Select(url => url.Authority),
            .. cluster.AccessSources.Select(name => $"{name}"),
        ];
        string[] parts =
        [
            string.Join(
                ", ",
                cluster.Members.Select(member => member.Name).Concat(cluster.Sources.Select(name => $"{name}"))
            ),
            cluster.Role is LoneSidecar ? "sidecar" : "",
            access.Length == 0 ? "" : $"access {string.Join(", ", access)}",
            cluster.Secret is null ? "" : "with a secret",
            cluster.Tls switch
            {
                null => "",
                { InsecureSkipVerify: true } => "TLS unverified",
                _ => "TLS",
            },
            .. cluster.Tasks.Select(task => $"{task.Key} {(task.Value ? "enabled" : "disabled")}"),
        ];
        return $"  {cluster.Name}: {string.Join("; ", parts.Where(part => part.Length > 0))}";
    }

    /// <summary>Describes a polling interval; empty if the poll is disabled (interval 0).</summary>
    private static string Every(string what, TimeSpan interval) =>
        interval > TimeSpan.Zero ? $", {what} every {DurationText.Format(interval)}" : "";
}
