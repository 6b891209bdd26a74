using Clustermgr.Configuration;
using Clustermgr.Formatting;

namespace ClustermgrExporter.Configuration;

/// <summary>A secret, or null with an error. The error and the warning are empty if there is none.</summary>
internal sealed record SecretResult(Secret? Secret, string Error, string Warning = "");

/// <summary>Reads a secret from a file or an environment variable. Secrets never come from the configuration file or
/// from flags, which other users of the machine can read.</summary>
internal static partial class SecretSource
{
    private const int MaxBytes = 16 << 10;

    public const string QuotesAreKept =
        "has quotes around it, and they are part of it; remove them unless they are meant: docker's --env-file keeps "
        + "quotes";

    /// <param name="what">The word for the secret in error messages, such as "password".</param>
    public static SecretResult FromFile(string path, string baseFolder, string what = "secret")
    {
        var full = Path.Combine(baseFolder, path);
        var file = FileText.Read(full, MaxBytes);
        if (file.Text is not { } text)
        {
            return new(null, $"{Quoted.From(full)}: {file.Problem}; name a file that holds the {what} alone");
        }
        var result = Validate(text, Quoted.From(full), what, full);
        return result.Secret is null || !file.IsWorldReadable
            ? result
            : new(result.Secret, "", $"{Quoted.From(full)} can be read by every user; chmod o= it");
    }

    public static SecretResult FromEnvironment(string name, IReadOnlyDictionary<string, string> environment)
    {
        // The user may have written the secret instead of a variable name, so show only upper-case names in messages.
        var shown = VariableName.IsMatch(name)
            ? $"the environment variable {name}"
            : "the environment variable it names";
        return environment.TryGetValue(name, out var value)
            ? Validate(value, shown, "secret", null)
            : new(null, $"{shown} is not set; set it to the secret, or name a file instead");
    }

    /// <summary>Whether a value is enclosed in quotes that a shell would have removed.</summary>
    public static bool IsQuoted(string value) => value is ['"', _, .., '"'] or ['\'', _, .., '\''];

    /// <summary>Returns a warning if a name contains quotes or an unexpanded variable, or else an empty
    /// string.</summary>
    public static string DescribeLiteral(string name) =>
        IsQuoted(name) ? QuotesAreKept
        : TypographicQuotes.IsMatch(name) ? "has typographic quotes, which are part of it; write \" or none"
        : Variable.IsMatch(name) ? "is taken literally: no variable is replaced in this file; write its value"
        : "";

    [GeneratedRegex(@"\$[A-Za-z_{(]", RegexOptions.CultureInvariant)]
    private static partial Regex Variable { get; }

    [GeneratedRegex("[“”„‘’«»]", RegexOptions.CultureInvariant)]
    private static partial Regex TypographicQuotes { get; }

    /// <param name="source">The file or variable that the text came from, for messages.</param>
    private static SecretResult Validate(string text, string source, string what, string? file)
    {
        // A clustermgr secret is a single line, so drop the trailing newline that editors add.
        var secret = text.TrimEnd();
        var error =
            secret.Length == 0 ? $"{source} is empty; put the {what} there"
            : secret.Any(char.IsControl) ? $"{source} holds more than one line of text; put the {what} there alone"
            : "";
        var warning =
            error.Length > 0 ? ""
            : IsQuoted(secret) ? $"{source} {QuotesAreKept}"
            : char.IsWhiteSpace(secret[0])
                ? $"{source} begins with a blank, which is part of it; remove it unless it is meant"
            : "";
        return new(error.Length == 0 ? new Secret(secret) { File = file } : null, error, warning);
    }

    [GeneratedRegex("^[A-Z_][A-Z0-9_]*$", RegexOptions.CultureInvariant)]
    private static partial Regex VariableName { get; }
}
