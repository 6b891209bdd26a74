namespace Clustermgr.Formatting;

public static class Pluralizer
{
    /// <summary>Formats a count with its noun and verb, such as "1 disk is" or "3 disks are".</summary>
    public static string Count(double count, string thing, string? verb = null)
    {
        var plural = verb switch
        {
            "is" => "are",
            "has" => "have",
            "names" => "name",
            _ => verb,
        };
        return string.Create(CultureInfo.InvariantCulture, $"{count} {thing}{(count == 1 ? "" : "s")}")
            + (verb is null ? "" : " " + (count == 1 ? verb : plural));
    }
}
