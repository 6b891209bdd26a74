using Clustermgr.Admin;
using Clustermgr.Analysis;
using Clustermgr.Analysis.Members;
using Clustermgr.Client;
using Clustermgr.Collection;
using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>The command init, which writes a configuration and the files for Prometheus from a member's
/// address.</summary>
internal static class InitCommand
{
    private const string Help = """
        Find a cluster from one member, and write the files that monitor it.

        It writes a configuration, a scrape job, the rules and the dashboards, and never overwrites a file.
        For a further cluster, it prints the entry to add to the configuration.

        Exit code: 0 written, 1 not all members were found or a file cannot be written, 2 a flag is invalid.

        Example: clustermgr-exporter init 10.0.0.1:9998 --access=10.4.0.1:9500
        """;

    public static Command Create()
    {
        var addresses = new Argument<string[]>("ADDRESS")
        {
            Arity = ArgumentArity.ZeroOrMore,
            Description = "Any member, or all of them. Example: 10.0.0.1:9998",
        };
        var name = Flag.Text("--cluster=NAME", "Name of the cluster in alerts (default: blobstore).");
        var access = Flag.Texts(
            "--access=ADDRESS",
            "An access service, to see the errors of clients; may be repeated. Example: --access=10.4.0.1:9500"
        );
        var secret = Flag.Text("--secret-file=FILE", "File with the auth secret of clustermgr.");
        var authority = Flag.Text("--ca-file=FILE", "PEM file with the CA of https members.");
        var output = Flag.Text("--output=DIR", "Directory to write (default: clustermgr).");
        var helm = Flag.Switch("--helm", "Write values for the Helm chart instead");
        return new CliCommand(
            "init",
            Help,
            [addresses, name, access, secret, authority, output, helm],
            (values, session) =>
            {
                var services = values
                    .Texts(access)
                    .SelectMany(given => Split(given.Text))
                    .Select(text => ToUrl(text, 9500))
                    .ToList();
                (string Key, FlagValue? Value)[] settings =
                [
                    ("cluster", values.Given(name) ?? new("blobstore", name.Name, ByFlag: true)),
                    ("access", services.Count == 0 ? null : new(string.Join(',', services), access.Name, ByFlag: true)),
                    ("auth.secret_file", values.Text(secret)),
                    ("tls.ca_file", values.Text(authority)),
                ];
                var source = new UrlSource(
                    [
                        .. (values.Parse.GetValue(addresses) ?? [])
                            .SelectMany(Split)
                            .Select(text => new FlagValue(ToUrl(text, 9998), "ADDRESS", ByFlag: true)),
                    ],
                    values.MachineName
                )
                {
                    Settings = new(
                        settings
                            .Where(setting => setting.Value is not null)
                            .Select(setting => KeyValuePair.Create(setting.Key, setting.Value!))
                    ),
                };
                var loaded = source.Urls.IsEmpty
                    ? new(null, ["no member is named; write clustermgr-exporter init 10.0.0.1:9998"], [])
                    : source.Load(values.Environment);
                values.Errors.AddRange(loaded.Errors);
                values.Warnings.AddRange(loaded.Warnings);
                var directory = values.Given(output)?.Text is { Length: > 0 } chosen ? chosen : "clustermgr";
                return async ct =>
                {
                    var report = (await ClusterChecks.PollAsync(loaded, session, ct))[0];
                    if (GuessPorts(report.Analysis, new(source.Urls[0].Text)) is [_, _, ..] urls)
                    {
                        var guessed = source with { Urls = urls };
                        var all = guessed.Load(values.Environment);
                        if (
                            all.Config is not null
                            && await ClusterChecks.PollAsync(all, session, ct) is [var whole]
                            && whole.Analysis.Raft.MembersUp == urls.Length
                        )
                        {
                            (source, loaded, report) = (guessed, all, whole);
                        }
                    }
                    foreach (var check in ClusterChecks.Run(report))
                    {
                        check.Print(session);
                    }
                    var snapshot = report.Analysis.Snapshot;
                    if (
                        report.Analysis.Raft.Leader is null
                        || snapshot.Settings.Role is LoneSidecar
                        || !UnlistedMembers.Find(snapshot).IsEmpty
                        || snapshot.Members.Any(member => member.Outcome == Outcome.OtherCluster)
                    )
                    {
                        session.WriteError("nothing was written: the members could not be verified with their leader");
                        return ExitCodes.Failed;
                    }
                    var cluster = loaded.Config!.Clusters[0];
                    var members =
                        cluster.Role is LoneSidecar
                            ? snapshot
                                .Members.Select(member => $"{cluster.Members[0].Url.Scheme}://{member.Address}")
                                .Order(StringComparer.Ordinal)
                            : source.Urls.Select(url => url.Text);
                    var setup = new SetupFiles(directory, cluster, [.. members], services, values.IsSet(helm));
                    return File.Exists(setup.ConfigPath)
                        ? AdviseAddition(setup, values.Environment, session)
                        : Write(setup, session);
                };
            }
        );
    }

    /// <summary>Members that share a host, as in a test cluster, usually number HTTP and raft ports alike. Empty if
    /// they share none, or all were found.</summary>
    private static ImmutableArray<FlagValue> GuessPorts(ClusterAnalysis analysis, Uri given)
    {
        if (
            analysis.Snapshot.Settings.Role is not LoneSidecar
            || analysis.Raft.Leader is not { Reading.Raft: var raft } leader
            || raft.Peers.DistinctBy(PeerLocator.GetHost).Count() != 1
        )
        {
            return [];
        }
        var offset = GetPort(leader.Address) - GetPort(raft.Peers.FirstOrDefault(peer => peer.Id == raft.NodeId)?.Host);
        return
        [
            .. from peer in raft.Peers
            orderby peer.Id
            select new FlagValue(
                $"{given.Scheme}://{given.Host}:{GetPort(peer.Host) + offset}",
                "ADDRESS",
                ByFlag: true
            ),
        ];

        static int GetPort(string? address) => int.TryParse(address?.Split(':')[^1], out var port) ? port : 0;
    }

    private static string[] Split(string addresses) => addresses.Split(',', StringSplitOptions.TrimEntries);

    private static string ToUrl(string address, int port) =>
        address.Contains("://", StringComparison.Ordinal) ? address
        : address.LastIndexOf(':') > address.LastIndexOf(']') ? $"http://{address}"
        : $"http://{address}:{port}";

    private static void CreateDirectory(string path)
    {
        if (!Directory.Exists(path))
        {
            Directory.CreateDirectory(path);
            FileOwner.InheritGroup(path);
        }
    }

    private static int AdviseAddition(
        SetupFiles setup,
        IReadOnlyDictionary<string, string> environment,
        AdminSession session
    )
    {
        // Helm's values, or a file whose secrets this user cannot read, tell no clusters.
        var listed = ConfigLoader.Load(setup.ConfigPath, environment).Config?.Clusters ?? [];
        var urls = setup.Members.Select(member => new Uri(member)).ToList();
        var same = listed.FirstOrDefault(cluster => cluster.Members.Any(member => urls.Contains(member.Url)));
        var obstacle =
            same is not null ? $", and has this cluster already, as {same.Name}"
            : listed.Any(cluster => cluster.Name == setup.Cluster.Name)
                ? $", and has a cluster {setup.Cluster.Name} already; name this one with --cluster=NAME"
            : "";
        session.WriteError($"nothing was written: {setup.ConfigPath} exists{obstacle}");
        if (obstacle.Length == 0)
        {
            session.Out.Write($"\n{setup.DescribeAddition()}\n");
        }
        return ExitCodes.Failed;
    }

    private static int Write(SetupFiles setup, AdminSession session)
    {
        var files = setup.Render().ToDictionary(file => Path.Combine(setup.Directory, file.Name), file => file.Text);
        if (files.Keys.FirstOrDefault(Path.Exists) is { } existing)
        {
            session.WriteError($"nothing was written: {existing} exists; choose another directory with --output=DIR");
            return ExitCodes.Failed;
        }
        session.WriteLine("");
        try
        {
            foreach (var (path, text) in files)
            {
                CreateDirectory(Path.GetDirectoryName(path)!);
                using (var file = new FileStream(path, FileMode.CreateNew))
                {
                    file.Write(Encoding.UTF8.GetBytes(text));
                }
                FileOwner.InheritGroup(path);
                session.WriteLine($"wrote {path}");
            }
            if (!setup.IsForHelm)
            {
                CreateDirectory(Path.Combine(setup.Directory, SetupFiles.Data));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            session.WriteError($"{e.Message.TrimEnd('.')}; choose another directory with --output=DIR");
            return ExitCodes.Failed;
        }
        session.Out.Write($"\nNext steps:\n{setup.DescribeNextSteps()}\n");
        return ExitCodes.Done;
    }
}
