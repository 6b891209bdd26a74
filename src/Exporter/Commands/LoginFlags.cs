using Clustermgr.Configuration;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Commands;

/// <summary>The flags for the credentials to a server. The password comes from a file or an environment variable, never
/// from the command line, which every local user can read.</summary>
/// <param name="server">The prefix of the flag names, such as "exporter".</param>
/// <param name="namesToken">Whether a bearer token also has a flag of its own.</param>
internal sealed class LoginFlags(string server, bool namesToken = false)
{
    private readonly Option<string> _user = Flag.Text(
        $"--{server}.username=NAME",
        "User name; without one, the password is sent as a bearer token. Example: " + $"--{server}.username=oncall"
    );

    private readonly Option<string> _file = Flag.Text(
        $"--{server}.password-file=FILE",
        "File with the password or token."
    );

    private readonly Option<string> _variable = Flag.Text(
        $"--{server}.password-env=VARIABLE",
        $"Name of the environment variable that holds the password or token. Example: --{server}.password-env=PASSWORD"
    );

    private readonly Option<string> _token = Flag.Text(
        $"--{server}.bearer-token-file=FILE",
        "File with a bearer token."
    );

    public ImmutableArray<Option> All => namesToken ? [_user, _file, _variable, _token] : [_user, _file, _variable];

    /// <summary>Returns null if no credentials are given, or after adding an error.</summary>
    public Login? Read(FlagValues values)
    {
        var (user, file, variable) = (values.Text(_user), values.Text(_file), values.Text(_variable));
        if (namesToken && values.Text(_token) is { } token)
        {
            if ((user ?? file ?? variable) is { } other)
            {
                values.Errors.Add($"{token.Origin} and {other.Origin} are both given; keep one");
                return null;
            }
            file = token;
        }
        if (file is not null && variable is not null)
        {
            values.Errors.Add($"{file.Origin} and {variable.Origin} are both given; keep one");
            return null;
        }
        if ((file ?? variable) is not { } given)
        {
            if (user is not null)
            {
                values.Errors.Add($"{user.Origin} is given without a password; name its file with {_file.Name}");
            }
            return null;
        }
        var (secret, error, warning) = file is not null
            ? SecretSource.FromFile(given.Text, "", "password")
            : SecretSource.FromEnvironment(given.Text, values.Environment);
        if (error.Length > 0)
        {
            values.Errors.Add($"{given.Origin} {error}");
        }
        if (warning.Length > 0)
        {
            values.Warnings.Add($"{given.Origin} {warning}");
        }
        return secret is null ? null : new(user?.Text, secret);
    }
}
