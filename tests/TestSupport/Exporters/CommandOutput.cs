namespace ClustermgrExporter.Tests.Support;

/// <summary>Runs commands that do not contact a cluster, and captures their output.</summary>
internal static class CommandOutput
{
    public static AdminSession CreateSession(TextWriter output, TextWriter error) =>
        new(output, error, null, new Dictionary<string, string>())
        {
            CreateReadTransport = _ => throw new InvalidOperationException("no cluster is asked"),
            CreateWriteTransport = _ => throw new InvalidOperationException("no cluster is asked"),
        };

    public static (int Exit, string Output, string Error) Run(params string[] arguments)
    {
        using StringWriter output = new(),
            error = new();
        var session = CreateSession(output, error);
        var parse = CommandLine.Create(() => session).Parse(arguments);
        Assert.Empty(parse.Errors);
        return (parse.Invoke(), output.ToString(), error.ToString());
    }
}
