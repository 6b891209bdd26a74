using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;

namespace Clustermgr.Client;

/// <summary>The token that clustermgr requires when auth.enable_auth is set.</summary>
internal static partial class AuthToken
{
    public const string Header = "BLOB-STORE-AUTH-TOKEN";

    /// <summary>base64url( ts ‖ md5( param ‖ ts ‖ secret ) ), ts as 8 bytes little-endian.</summary>
    /// <param name="param">The path followed by the raw query, without the question mark between them.</param>
    [SuppressMessage("Security", "CA5351", Justification = "The server checks md5; there is no other scheme.")]
    public static string Create(string param, long unixSeconds, string secret)
    {
        var time = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(time, unixSeconds);
        var hash = MD5.HashData([.. Encoding.UTF8.GetBytes(param), .. time, .. Encoding.UTF8.GetBytes(secret)]);
        // 24 bytes encode to exactly 32 characters, so the padding that the server requires is empty.
        return Base64Url.EncodeToString([.. time, .. hash]);
    }

    /// <summary>Redacts tokens from a response text, since a server may echo the request.</summary>
    public static string Redact(string text) => Token().Replace(text, "(secret)");

    /// <summary>Matches a token by AAAA: the upper four bytes of its timestamp are zero until 2106.</summary>
    [GeneratedRegex("[A-Za-z0-9_-]{6}AAAA[A-Za-z0-9_-]{22}")]
    private static partial Regex Token();
}
