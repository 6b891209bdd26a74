using System.Net.Http.Headers;

namespace Clustermgr.Configuration;

/// <summary>Basic authentication, or a bearer token if <paramref name="User"/> is null.</summary>
public sealed record Login(string? User, Secret Secret)
{
    public AuthenticationHeaderValue CreateHeader() =>
        User is null
            ? new("Bearer", Secret.Reveal())
            : new("Basic", Convert.ToBase64String(Encoding.UTF8.GetBytes($"{User}:{Secret.Reveal()}")));

    /// <summary>Compares the secrets by value, whereas record equality compares them by reference.</summary>
    public bool Matches(Login? other) => User == other?.User && Secret.Reveal() == other?.Secret.Reveal();
}
