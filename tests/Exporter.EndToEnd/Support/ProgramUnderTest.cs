namespace ClustermgrExporter.EndToEnd.Support;

/// <summary>Starts the exporter under test: the published native binary if it exists and is up to date, otherwise the
/// assembly that was built with the tests. If <see cref="Shipped"/> is set, there is no fallback, so that a release
/// test cannot pass with the wrong binary.</summary>
internal static class ProgramUnderTest
{
    private const string Name = "clustermgr-exporter";

    /// <summary>The root directory of the repository.</summary>
    public static readonly string Repository = FindRepository(new DirectoryInfo(AppContext.BaseDirectory));

    /// <summary>An environment variable. If it is 1, the tests fail unless they can use the published native
    /// binary.</summary>
    public const string Shipped = "CLUSTERMGR_TEST_SHIPPED";

    /// <summary>The path of the native binary that the Dockerfile's publish command creates.</summary>
    public static readonly string Published = Path.Combine(Repository, "artifacts", Name, Name);

    private static readonly (string Program, string[] Before) Found = Find();

    public static bool MustBeShipped => Environment.GetEnvironmentVariable(Shipped) == "1";

    /// <summary>Whether the tests run the published native binary rather than the assembly built with the
    /// tests.</summary>
    public static bool IsNative => Found.Before.Length == 0;

    /// <summary>The command line that starts the exporter, for launchers such as systemd-socket-activate.</summary>
    public static IEnumerable<string> Command => [Found.Program, .. Found.Before];

    public static ChildProcess Start(
        IEnumerable<string> arguments,
        IEnumerable<KeyValuePair<string, string>>? environment = null
    ) => ChildProcess.Start(Found.Program, [.. Found.Before, .. arguments], environment);

    /// <summary>Starts the exporter in a shell, after a command whose effect it inherits.</summary>
    public static ChildProcess StartAfter(string command, IEnumerable<string> arguments) =>
        ChildProcess.Start(
            "bash",
            ["-c", $"{command}; exec \"$@\"", "bash", Found.Program, .. Found.Before, .. arguments]
        );

    /// <summary>Starts the exporter with a hard limit on open file descriptors.</summary>
    public static ChildProcess StartLimited(int descriptors, IEnumerable<string> arguments) =>
        StartAfter($"ulimit -n {descriptors}", arguments);

    /// <summary>Starts the exporter in a mount namespace that hides the OpenSSL library. Requires root.</summary>
    public static ChildProcess StartWithoutOpenSsl(IEnumerable<string> arguments) =>
        ChildProcess.Start(
            "unshare",
            [
                "--mount",
                "bash",
                "-c",
                "for file in $(ldconfig -p | sed -n 's/.*libssl.* => //p'); do mount --bind /dev/null \"$file\"; done; "
                    + "exec \"$@\"",
                "bash",
                Found.Program,
                .. Found.Before,
                .. arguments,
            ]
        );

    /// <summary>Starts the exporter in a shell that redirects its output.</summary>
    /// <param name="redirection">The redirection in shell syntax, such as >/dev/full.</param>
    public static ChildProcess StartRedirected(string redirection, IEnumerable<string> arguments) =>
        ChildProcess.Start(
            "bash",
            ["-c", $"set -o pipefail; \"$@\" {redirection}", "bash", Found.Program, .. Found.Before, .. arguments]
        );

    /// <summary>Starts the exporter on a pseudo-terminal of the given width; stderr is merged into stdout. The command
    /// uses exec, because a parent shell would also receive Ctrl-C and exit with 130, hiding the exporter's exit
    /// code.</summary>
    public static ChildProcess StartOnTerminal(
        int columns,
        IEnumerable<string> arguments,
        IEnumerable<KeyValuePair<string, string>>? environment = null
    )
    {
        var line = string.Join(
            ' ',
            ((string[])[Found.Program, .. Found.Before, .. arguments]).Select(word => $"'{word}'")
        );
        return ChildProcess.Start(
            "script",
            ["-q", "-e", "-c", $"stty cols {columns} rows 50; exec {line}", "/dev/null"],
            environment
        );
    }

    private static (string Program, string[] Before) Find()
    {
        var built = Path.Combine(AppContext.BaseDirectory, $"{Name}.dll");
        var why = GetUnusableReason(Published, built);
        if (MustBeShipped && why is not null)
        {
            throw new InvalidOperationException(
                $"{Shipped} is set, and {Published} {why}; publish it as the Dockerfile does, or run tests/run-all.sh release"
            );
        }
        TestContext.Current.SendDiagnosticMessage(
            $"tested: {(why is null ? Published : $"{built} ({Published} {why})")}"
        );
        return why is null ? (Published, []) : ("dotnet", ["exec", built]);
    }

    /// <summary>Returns why the published binary cannot be used, or null if it is native and up to date.</summary>
    private static string? GetUnusableReason(string published, string built) =>
        !File.Exists(published) ? "does not exist"
        : File.Exists($"{published}.dll") ? "is not a native build: there is a .dll beside it"
        : File.GetLastWriteTimeUtc(published) < File.GetLastWriteTimeUtc(built) ? $"is older than {built}"
        : null;

    private static string FindRepository(DirectoryInfo folder) =>
        File.Exists(Path.Combine(folder.FullName, "Exporter.sln")) ? folder.FullName
        : folder.Parent is { } parent ? FindRepository(parent)
        : throw new DirectoryNotFoundException($"no Exporter.sln above {AppContext.BaseDirectory}");
}
