using System.Security.Cryptography;
using System.Threading.RateLimiting;
using ClustermgrExporter.Configuration;

namespace ClustermgrExporter.Web.Authentication;

/// <summary>Verifies passwords against bcrypt hashes, one at a time: a check takes 0.1 s of CPU, and a flood of wrong
/// passwords must not starve the polls. Successful logins are cached by HMAC, so that scrapes skip bcrypt. Failed
/// logins are not cached, because that would let an attacker fill the memory or exploit timing.</summary>
[SuppressMessage("Design", "CA1001", Justification = "It lives as long as the process.")]
internal sealed class PasswordCheck
{
    /// <summary>The limit on queued password checks. Browsers send several requests at once; a full queue takes
    /// seconds.</summary>
    private const int MaxPending = 64;

    private readonly byte[] _key = RandomNumberGenerator.GetBytes(32);
    private readonly ConcurrentDictionary<string, bool> _accepted = new(StringComparer.Ordinal);
    private readonly ConcurrencyLimiter _limiter = new(
        new ConcurrencyLimiterOptions { PermitLimit = 1, QueueLimit = MaxPending }
    );

    public long Checks { get; private set; }

    /// <param name="ct">Cancelled when the client disconnects, so that its queued check is skipped.</param>
    public async ValueTask<LoginResult> CheckAsync(
        ImmutableDictionary<string, string> users,
        string user,
        string password,
        CancellationToken ct
    )
    {
        var known = users.TryGetValue(user, out var hash);
        // Verify unknown users against a dummy hash, so that timing does not reveal which users exist.
        hash ??= BcryptHash.CreateUnmatchable(CostFor(users, user));
        var cacheKey = ComputeKey(user, hash, password);
        if (known && _accepted.ContainsKey(cacheKey))
        {
            return LoginResult.Accepted;
        }
        using var lease = await _limiter.AcquireAsync(1, CancellationToken.None);
        if (!lease.IsAcquired)
        {
            return LoginResult.Busy;
        }
        if (ct.IsCancellationRequested || !Verify(password, hash) || !known)
        {
            return LoginResult.Refused;
        }
        _accepted[cacheKey] = true;
        return LoginResult.Accepted;
    }

    private bool Verify(string password, string hash)
    {
        Checks++;
        try
        {
            return BCrypt.Net.BCrypt.Verify(password, hash);
        }
        catch (Exception e) when (e is BCrypt.Net.SaltParseException or ArgumentException)
        {
            return false; // bcrypt rejects some passwords, such as those with a NUL character.
        }
    }

    /// <summary>Computes the cache key of a login. Each part is length-prefixed, so that logins cannot
    /// collide.</summary>
    private string ComputeKey(string user, string hash, string password)
    {
        var login = $"{user.Length}:{user}{hash.Length}:{hash}{password.Length}:{password}";
        return Convert.ToHexString(HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes(login)));
    }

    /// <summary>Chooses the bcrypt cost for an unknown user: the cost of a real user, stable for each name. Otherwise
    /// timing would reveal which users exist.</summary>
    private int CostFor(ImmutableDictionary<string, string> users, string user)
    {
        var costs = users.Values.Select(hash => BcryptHash.ParseCost(hash)!.Value).Order().ToList();
        var nameHash = BitConverter.ToUInt32(HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes(user)));
        return costs[(int)(nameHash % (uint)costs.Count)];
    }
}
