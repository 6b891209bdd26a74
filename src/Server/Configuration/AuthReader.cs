using Clustermgr.Configuration;

namespace ClustermgrExporter.Configuration;

/// <summary>Reads an auth section, which names the file or environment variable that holds a secret. Inline secrets are
/// rejected, because configuration files are shared, kept in version control and quoted in errors.</summary>
internal static class AuthReader
{
    private const string InlineSecretError =
        "is refused: a secret does not belong in this file, where many can read it; "
        + "put it into a file or an environment variable and name that by secret_file or secret_env";

    private static readonly Dictionary<string, string> Refused = new()
    {
        ["secret"] = InlineSecretError,
        ["token"] = InlineSecretError,
        ["password"] = InlineSecretError,
    };

    public static Secret? Read(ConfigSection cluster, ConfigContext context, string key = "auth")
    {
        if (cluster.Section(key, Refused, hideUnknownKeys: true) is not { } auth)
        {
            return null;
        }
        if (auth.IsEmpty)
        {
            context.Problems.Error(auth.Line, $"{auth.Path} is empty; name the secret by secret_file or secret_env");
        }
        var (hasFile, hasVariable) = (auth.Has("secret_file"), auth.Has("secret_env"));
        if (!hasFile && !hasVariable)
        {
            return null; // a refused or unknown key was already reported
        }
        if (OpenSsl.IsMissing)
        {
            auth.Error(hasFile ? "secret_file" : "secret_env", OpenSsl.Hint);
            return null;
        }
        if (hasFile && hasVariable)
        {
            context.Problems.Error(
                auth.GetLine("secret_env"),
                $"{auth.GetPath("secret_file")} and {auth.GetPath("secret_env")} are both given; keep one"
            );
            return null;
        }
        return hasFile ? ReadFile(auth, "secret_file", context.Folder) : ReadVariable(auth, "secret_env", context);
    }

    /// <summary>Reads a secret from the file whose path is the value of <paramref name="key"/>.</summary>
    /// <param name="what">The word for the secret in error messages, such as "password".</param>
    public static Secret? ReadFile(ConfigSection section, string key, string folder, string what = "secret")
    {
        if (section.Text(key) is not { } path)
        {
            return null;
        }
        var (secret, error, warning) = SecretSource.FromFile(path, folder, what);
        section.Problems.Report(section.GetLine(key), section.GetPath(key), error, warning);
        return secret;
    }

    private static Secret? ReadVariable(ConfigSection auth, string key, ConfigContext context)
    {
        if (auth.Text(key) is not { } name)
        {
            return null;
        }
        var (secret, error, warning) = SecretSource.FromEnvironment(name, context.Environment);
        context.Problems.Report(auth.GetLine(key), $"{auth.GetPath(key)}:", error, warning);
        return secret;
    }
}
