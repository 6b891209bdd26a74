using System.CommandLine;
using ClustermgrExporter.Terminal;

namespace ClustermgrExporter.Tests.Support;

/// <summary>Runs admin commands against a simulated cluster on a manual clock. The members are 10.0.0.1:9998,
/// 10.0.0.2:9998 and so on.</summary>
internal sealed class AdminCliFixture : IDisposable
{
    private readonly Dictionary<string, string> _environment = [];

    public AdminCliFixture(SimulatorOptions? options = null) =>
        Cluster = new SimulatedCluster(
            options
                ?? new SimulatorOptions
                {
                    FirstLeader = 1,
                    FirstTerm = 7,
                    WritesPerSecond = 0,
                },
            Clock
        );

    public ManualClock Clock { get; } = new();

    public SimulatedCluster Cluster { get; }

    /// <summary>The user's answer to the confirmation prompt. Null simulates a session without a terminal.</summary>
    public string? Typed { get; set; }

    /// <summary>Runs while the confirmation prompt is open. The callback may set the answer to the next
    /// prompt.</summary>
    public Action DuringPrompt { get; set; } = () => { };

    /// <summary>Runs after all checks, just before the write is sent.</summary>
    public Action BeforeSending { get; set; } = () => { };

    /// <summary>Stdout and stderr interleaved, as on a terminal.</summary>
    public string Screen { get; private set; } = "";

    /// <summary>Wraps the connection between the program and the cluster.</summary>
    public Func<HttpMessageHandler, HttpMessageHandler> Network { get; set; } = cluster => cluster;

    /// <summary>Writes to stdout fail, starting with the first text that has this prefix. If null, they never
    /// fail.</summary>
    public string? OutputLostFrom { get; set; }

    /// <summary>If set, commands get the URL of this member only, as on a sidecar's host. If null, they get all
    /// URLs.</summary>
    public ulong? LocalMember { get; set; }

    /// <summary>The exporter on the same host as the command, or null if none was started.</summary>
    public ExploredExporter? Exporter { get; private set; }

    /// <summary>Starts an exporter that polls all members.</summary>
    public void StartExporter() =>
        Exporter = new(new() { Clusters = [StatusCliFixture.Config(Cluster)] }, Cluster, Clock, folder: null);

    public void Set(string variable, string value) => _environment[variable] = value;

    /// <summary>Runs a command to completion. Adds the member URLs unless it has URLs or a configuration
    /// file.</summary>
    public (int Exit, string Output, string Error) Run(string commandLine)
    {
        string[] args = commandLine.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        if (
            args is not ["init", ..]
            && !_environment.ContainsKey("CLUSTERMGR_EXPORTER_CONFIG_FILE")
            && !args.Any(arg =>
                arg.StartsWith("--clustermgr.url", StringComparison.Ordinal)
                || arg.StartsWith("--config.file", StringComparison.Ordinal)
            )
        )
        {
            args =
            [
                .. args,
                .. Cluster
                    .Members.Where(member => LocalMember is { } local ? member.Id == local : member.Id <= 3)
                    .Select(member => $"--clustermgr.url=http://{member.HttpHost}"),
                "--clustermgr.cluster=prod-z0",
            ];
        }
        using StringWriter screen = new(),
            output = new(),
            error = new();
        var time = new CommandTime(Clock);
        var session = new AdminSession(
            new Tee(output, screen) { LostFrom = OutputLostFrom },
            new Tee(error, screen),
            Typed is null
                ? null
                : (question, _) =>
                {
                    var typed = Typed;
                    screen.WriteLine(question + typed);
                    DuringPrompt();
                    return Task.FromResult<string?>(typed);
                },
            _environment
        )
        {
            Time = time,
            MachineName = "vm",
            LocalExporter = Exporter is null ? null : new(ExporterAddress.DefaultUrl),
            CreateExporterTransport = () => new ExporterApi(Exporter!),
            CreateReadTransport = _ => Network(new SimulatorHandler([Cluster], Clock)),
            CreateWriteTransport = _ =>
            {
                BeforeSending();
                return Network(new SimulatorHandler([Cluster], Clock));
            },
        };
        var parse = CommandLine.Parse(CommandLine.Create(() => session), args);
        Assert.Empty(parse.Errors);
        var running = parse.InvokeAsync(
            new InvocationConfiguration
            {
                Output = output,
                Error = error,
                EnableDefaultExceptionHandler = false,
                ProcessTerminationTimeout = null,
            },
            TestContext.Current.CancellationToken
        );
        var exit = time.RunToEnd(running);
        Screen = screen.ToString();
        return (exit, output.ToString(), error.ToString());
    }

    public void Break(string commands)
    {
        foreach (
            var command in commands.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
        )
        {
            Assert.StartsWith("done", SimulatorCommands.Execute(Cluster, command), StringComparison.Ordinal);
        }
    }

    /// <summary>Advances the clock.</summary>
    public void Pass(double seconds)
    {
        for (var i = 0; i < seconds * 10; i++)
        {
            Clock.Advance(TimeSpan.FromSeconds(0.1));
        }
    }

    /// <summary>Reads a configuration value directly from the simulated cluster. Returns null if the read
    /// fails.</summary>
    public string? Stored(string key)
    {
        var asked = Cluster.AnswerAsync(
            Cluster.Followers[0],
            "GET",
            $"/config/get?key={key}",
            null,
            default,
            TestContext.Current.CancellationToken
        );
        Assert.True(asked.IsCompleted);
        var answer = asked.GetAwaiter().GetResult();
        return answer.Status == 200 ? System.Text.Encoding.UTF8.GetString(answer.Body.Span).Trim('"') : null;
    }

    public void Dispose()
    {
        Exporter?.Dispose();
        Cluster.Dispose();
    }

    private sealed class Tee(StringWriter first, StringWriter second)
        : StringWriter(System.Globalization.CultureInfo.InvariantCulture)
    {
        private bool _lost;

        public string? LostFrom { get; init; }

        public override void Write(char value)
        {
            first.Write(value);
            second.Write(value);
        }

        public override void Write(string? value)
        {
            _lost |= LostFrom is not null && value?.StartsWith(LostFrom, StringComparison.Ordinal) is true;
            if (_lost)
            {
                throw new OutputLostException("No space left on device");
            }
            first.Write(value);
            second.Write(value);
        }

        public override void WriteLine(string? value) => Write(value + "\n");
    }
}
