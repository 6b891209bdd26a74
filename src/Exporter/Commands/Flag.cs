namespace ClustermgrExporter.Commands;

/// <summary>Creates flags from a name with a placeholder, such as --cluster=NAME, and a description. That ends with
/// an example if the form of the value is not obvious.</summary>
internal static class Flag
{
    public static Option<string> Text(string flag, string description) =>
        Describe(new Option<string>(GetName(flag)), flag, description);

    public static Option<string[]> Texts(string flag, string description) =>
        Describe(new Option<string[]>(GetName(flag)), flag, description);

    /// <param name="words">The allowed values, in the order in which error messages list them.</param>
    public static WordOption Word(string flag, string description, string[] words) =>
        Describe(new WordOption(GetName(flag), words) { CompletionSources = { words } }, flag, description);

    public static Option<bool> Switch(string name, string description) => new(name) { Description = $"{description}." };

    public static Argument<string> OptionalArgument(string name, string description) =>
        new(name) { Arity = ArgumentArity.ZeroOrOne, Description = description };

    private static string GetName(string flag) => flag.Split('=')[0];

    private static T Describe<T>(T option, string flag, string description)
        where T : Option
    {
        option.HelpName = flag.Split('=', 2)[1];
        option.Description = description;
        return option;
    }
}
