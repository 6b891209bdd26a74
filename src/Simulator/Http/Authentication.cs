using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;

namespace ClustermgrSimulator.Http;

/// <summary>clustermgr's token check. The token is base64url(ts + md5(path + query + ts + secret)), where ts is the
/// Unix time as 8 little-endian bytes and the query has no question mark.</summary>
internal static class Authentication
{
    public const string Header = "BLOB-STORE-AUTH-TOKEN";
    private const int TokenLength = 32;

    public static bool Accepts(SimulatedRequest request, string secret)
    {
        if (request.Token is not { Length: TokenLength } token || !Base64Url.IsValid(token))
        {
            return false;
        }
        var time = BinaryPrimitives.ReadInt64LittleEndian(Base64Url.DecodeFromChars(token));
        return token == Token(request.Path, request.RawQuery, time, secret);
    }

    [SuppressMessage("Security", "CA5351", Justification = "The protocol says MD5; it is not ours to choose.")]
    public static string Token(string path, string rawQuery, long unixSeconds, string secret)
    {
        var time = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(time, unixSeconds);
        var hash = MD5.HashData([
            .. Encoding.UTF8.GetBytes(path + rawQuery),
            .. time,
            .. Encoding.UTF8.GetBytes(secret),
        ]);
        return Base64Url.EncodeToString([.. time, .. hash]);
    }
}
