namespace Clustermgr.Formatting;

public static class WordSuggestion
{
    /// <summary>Suggests the only known word with this prefix, or else the nearest within two edits (three for words of
    /// eight letters or more); null if there is none. Ignores case; swapping two neighbors counts as one
    /// edit.</summary>
    public static string? Find(string word, IEnumerable<string> known)
    {
        var completions = known.Where(candidate => candidate.StartsWith(word, StringComparison.OrdinalIgnoreCase));
        if (word.Length > 3 && completions.ToList() is [var only])
        {
            return only;
        }
        string? nearest = null;
        var least = word.Length < 8 ? 3 : 4;
        foreach (var candidate in known)
        {
            // A short word is within two edits of almost anything, so at least half of it must match.
            var distance = Distance(word.ToLowerInvariant(), candidate.ToLowerInvariant());
            if (distance < least && distance * 2 <= candidate.Length)
            {
                (nearest, least) = (candidate, distance);
            }
        }

        return nearest;
    }

    /// <summary>Returns an error suffix: "; did you mean …?", or else the list of known words.</summary>
    public static string Hint(string word, IReadOnlyList<string> known) =>
        Hint(word, known, $"known: {string.Join(", ", known)}");

    /// <summary>Returns an error suffix: "; did you mean …?", or else the fallback hint, which may be empty.</summary>
    public static string Hint(string word, IEnumerable<string> known, string otherwise) =>
        Find(word, known) is { } nearest ? $"; did you mean {Quoted.From(nearest)}?"
        : otherwise.Length > 0 ? $"; {otherwise}"
        : "";

    private static int Distance(string a, string b)
    {
        // Words of very different length are no match; skip them to avoid allocating a huge table.
        if (Math.Abs(a.Length - b.Length) > 3)
        {
            return int.MaxValue / 2;
        }
        var table = new int[a.Length + 1, b.Length + 1];
        for (var j = 0; j <= b.Length; j++)
        {
            table[0, j] = j;
        }
        for (var i = 1; i <= a.Length; i++)
        {
            table[i, 0] = i;
            for (var j = 1; j <= b.Length; j++)
            {
                var substitute = table[i - 1, j - 1] + (a[i - 1] == b[j - 1] ? 0 : 1);
                var best = Math.Min(substitute, Math.Min(table[i - 1, j], table[i, j - 1]) + 1);
                if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1])
                {
                    best = Math.Min(best, table[i - 2, j - 2] + 1);
                }
                table[i, j] = best;
            }
        }

        return table[a.Length, b.Length];
    }
}
