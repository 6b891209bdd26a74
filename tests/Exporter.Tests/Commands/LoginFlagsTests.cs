using System.CommandLine;

namespace ClustermgrExporter.Tests.Commands;

/// <summary>Tests the credential flags for `status --exporter` and `rehearse --alertmanager.url`.</summary>
public sealed class LoginFlagsTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void APasswordComesFromAFileOrAVariable()
    {
        var file = _folder.Write("password", "s3cret\n");

        Assert.Equal(Basic("oncall:s3cret"), Read("--exporter.username=oncall", $"--exporter.password-file={file}"));
        Assert.Equal(Basic("oncall:fr0m"), Read("--exporter.username=oncall", "--exporter.password-env=PASSWORD"));
        Assert.Equal(("Bearer fr0m", ""), Read("--exporter.password-env=PASSWORD"));
        Assert.Equal((null, ""), Read());
    }

    [Theory]
    [InlineData("--exporter.username is given without a password", "--exporter.username=oncall")]
    [InlineData("are both given; keep one", "--exporter.password-env=PASSWORD", "--exporter.password-file=none")]
    [InlineData("no such file", "--exporter.password-file=none")]
    [InlineData("OTHER is not set", "--exporter.password-env=OTHER")]
    public void IncompleteOrConflictingLoginFlagsAreRejected(string expected, params string[] flags)
    {
        var (login, errors) = Read(flags);
        Assert.Null(login);
        Assert.Contains(expected, errors, StringComparison.Ordinal);
    }

    private static (string?, string) Basic(string login) =>
        ($"Basic {Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(login))}", "");

    private static (string? Login, string Errors) Read(params string[] line)
    {
        var flags = new LoginFlags("exporter");
        var command = new RootCommand();
        foreach (var option in flags.All)
        {
            command.Options.Add(option);
        }
        var values = new FlagValues(command.Parse(line), new Dictionary<string, string> { ["PASSWORD"] = "fr0m" });
        var login = flags.Read(values)?.CreateHeader();
        return (login?.ToString(), string.Join('\n', values.Errors));
    }
}
