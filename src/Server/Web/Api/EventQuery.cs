namespace ClustermgrExporter.Web.Api;

/// <summary>The query parameters of /api/v1/events. A null cluster selects all clusters.</summary>
internal sealed record EventQuery(string? Cluster, ulong After, int Limit)
{
    private const int MaxLimit = 1000,
        DefaultLimit = 100;

    /// <returns>The query, or null with an error message if a parameter is invalid.</returns>
    public static EventQuery? Parse(IQueryCollection query, out string? error)
    {
        error = FindUnknownParameter(query, "cluster", "after", "limit");
        var after = 0UL;
        var limit = DefaultLimit;
        if (
            query.TryGetValue("after", out var id)
            && !ulong.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out after)
        )
        {
            error ??= $"after={Quoted.From(id.ToString())} is not an event ID; use an ID from a response, or after=0";
        }
        if (
            query.TryGetValue("limit", out var limitText)
            && (
                !int.TryParse(limitText, NumberStyles.None, CultureInfo.InvariantCulture, out limit)
                || limit is < 1 or > MaxLimit
            )
        )
        {
            error ??= $"limit={Quoted.From(limitText.ToString())} is not a number from 1 to {MaxLimit}";
        }
        if (query["cluster"].Count > 1)
        {
            error ??= "cluster is given more than once; leave it out for all clusters";
        }
        return error is null
            ? new EventQuery(query.TryGetValue("cluster", out var cluster) ? cluster.ToString() : null, after, limit)
            : null;
    }

    /// <summary>Returns an error for an unknown parameter, or null. Ignoring a typo would return misleading
    /// results.</summary>
    public static string? FindUnknownParameter(IQueryCollection query, params string[] known) =>
        query.Keys.FirstOrDefault(key => !known.Contains(key, StringComparer.OrdinalIgnoreCase)) is { } key
            ? $"no parameter is called {Quoted.From(key)}{WordSuggestion.Hint(key, known)}"
            : null;
}
