using Clustermgr.Formatting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands;

/// <summary>Reads flag values from the command line, or else from environment variables. An empty variable counts as
/// unset, because Compose files often leave variables empty.</summary>
/// <param name="machineName">Replaces a loopback host in the member label when a single URL is given.</param>
internal sealed class FlagValues(
    ParseResult parse,
    IReadOnlyDictionary<string, string> environment,
    string machineName = ""
)
{
    public ParseResult Parse => parse;

    public IReadOnlyDictionary<string, string> Environment => environment;

    public string MachineName => machineName;

    public int UsageCode { get; set; } = ExitCodes.Usage;

    public List<string> Errors { get; } = [];

    public List<string> Warnings { get; } = [];

    /// <summary>Removes and returns the errors or warnings, for a command that prints them in its own format.</summary>
    public static ImmutableArray<string> Take(List<string> messages)
    {
        ImmutableArray<string> taken = [.. messages];
        messages.Clear();
        return taken;
    }

    /// <summary>Whether the flag is on the command line, as opposed to set by an environment variable.</summary>
    public bool IsGiven(Option option) => parse.GetResult(option) is { Implicit: false };

    /// <summary>Returns the flag's value from the command line, ignoring its environment variable.</summary>
    public FlagValue? Given(Option<string> option) =>
        IsGiven(option) ? new(parse.GetValue(option) ?? "", option.Name, ByFlag: true) : null;

    public FlagValue? Text(Option<string> option) => Given(option) ?? Variable(option);

    /// <summary>Returns each value of a repeated flag, or the value of its variable, without splitting at
    /// commas.</summary>
    public IEnumerable<FlagValue> Repeated(Option option) =>
        IsGiven(option)
            ? parse.GetResult(option)!.Tokens.Select(token => new FlagValue(token.Value, option.Name, ByFlag: true))
            : new[] { Variable(option) }.OfType<FlagValue>();

    /// <summary>Returns the values of a repeatable flag or of its variable, split at commas.</summary>
    public ImmutableArray<FlagValue> Texts(Option<string[]> option) =>
        [
            .. Repeated(option)
                .SelectMany(value =>
                    value
                        .Text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                        .DefaultIfEmpty("")
                        .Select(part => value with { Text = part })
                ),
        ];

    public FlagValue? Switch(Option<bool> option)
    {
        if (IsGiven(option))
        {
            return new(parse.GetValue(option) ? "true" : "false", option.Name, ByFlag: true);
        }
        if (Variable(option) is not { } variable)
        {
            return null;
        }
        if (bool.TryParse(variable.Text, out var on))
        {
            return variable with { Text = on ? "true" : "false" };
        }
        Errors.Add($"{variable.Origin} is {Quoted.From(variable.Text)}; set it to true or false");
        return null;
    }

    private FlagValue? Variable(Option option)
    {
        var name = EnvironmentNames.GetName(option.Name);
        return environment.GetValueOrDefault(name) is { Length: > 0 } value ? new(value, name, ByFlag: false) : null;
    }

    /// <summary>Adds an error for each flag that is given twice with different values. Write commands call this; read
    /// commands use the last value.</summary>
    public void RefuseContradictions()
    {
        var twice = parse
            .CommandResult.Command.Options.Where(option => option is not Option<string[]>)
            .Where(option => parse.GetResult(option)?.Tokens.DistinctBy(token => token.Value).Count() > 1);
        Errors.AddRange(twice.Select(option => $"{option.Name} is given with two different values; keep one"));
    }

    /// <summary>Adds an error for each of the flags that is set only by an environment variable. A variable left over
    /// from a script must not decide what is written to a cluster.</summary>
    public void RefuseVariables(IEnumerable<Option> options)
    {
        foreach (var option in options.Where(option => !IsGiven(option)))
        {
            if (Variable(option) is { } variable)
            {
                Errors.Add(
                    $"{variable.Origin} is set to {Quoted.From(variable.Text)}, and a write takes {option.Name} only from the "
                        + $"command line; unset the variable, or give {option.Name}"
                );
            }
        }
    }

    public bool IsSet(Option<bool> option) => Switch(option)?.Text == "true";

    /// <summary>Parses a flag's value, and adds an error if it is invalid. Returns null if the flag is not
    /// set.</summary>
    public T? Read<T>(Option<string> option, Func<string, Parsed<T>> parse) =>
        Text(option) is { } given ? Read(given, parse) : default;

    public ImmutableArray<T> ReadAll<T>(Option<string[]> option, Func<string, Parsed<T>> parse) =>
        [.. Texts(option).Select(given => Read(given, parse)).OfType<T>()];

    public T? Read<T>(FlagValue given, Func<string, Parsed<T>> parse)
    {
        var parsed = parse(given.Text);
        if (parsed is Invalid(var reason))
        {
            Errors.Add($"{given.Origin} {reason}");
        }
        return parsed.Result;
    }

    /// <summary>Returns the flag's value, or null if it is not set. A value that is not allowed adds an error and
    /// returns null.</summary>
    public string? Word(WordOption option)
    {
        if (Text(option) is not { } given || option.Words.Contains(given.Text))
        {
            return Text(option)?.Text;
        }
        var words = string.Join(", ", option.Words[..^1]);
        Errors.Add($"{given.Origin} is {Quoted.From(given.Text)}; write {words} or {option.Words[^1]}");
        return null;
    }

    /// <summary>Parses a disk or volume id. Adds the error and returns null if the text is not a number.</summary>
    public ulong? Id(string text, string error)
    {
        if (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var id))
        {
            return id;
        }
        Errors.Add(error);
        return null;
    }

    public int? Number(Option<string> option, int min, int max) =>
        Text(option) is { } given ? Number(given, min, max) : null;

    /// <summary>Parses an integer. Adds an error and returns null if it is invalid or out of range.</summary>
    /// <param name="otherwise">Appended to the error to name other allowed values, such as ", or auto".</param>
    public int? Number(FlagValue given, int min, int max, string otherwise = "")
    {
        if (
            int.TryParse(given.Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            && number >= min
            && number <= max
        )
        {
            return number;
        }
        Errors.Add($"{given.Origin} is {Quoted.From(given.Text)}; write a number from {min} to {max}{otherwise}");
        return null;
    }
}
