namespace ClustermgrExporter.Configuration;

internal static class BcryptHash
{
    private const int Letters = 53;

    /// <summary>Returns the cost factor (2^cost rounds), or null if the text is not a bcrypt hash.</summary>
    public static int? ParseCost(string hash)
    {
        var parts = hash.Split('$');
        return
            parts is ["", "2a" or "2b" or "2x" or "2y", { Length: 2 } cost, { Length: Letters } digest]
            && int.TryParse(cost, NumberStyles.None, CultureInfo.InvariantCulture, out var rounds)
            && rounds is >= 4 and <= 31
            && digest.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '/')
            ? rounds
            : null;
    }

    /// <summary>Creates a hash that no password matches, but that takes as long to check as a real hash of this
    /// cost.</summary>
    public static string CreateUnmatchable(int cost) =>
        string.Create(CultureInfo.InvariantCulture, $"$2y${cost:00}${new string('.', Letters)}");
}
