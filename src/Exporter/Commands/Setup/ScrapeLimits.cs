using System.Text.Json.Nodes;
using Clustermgr.Analysis.Incidents;
using ClustermgrExporter.Configuration;
using ClustermgrExporter.Metrics.Exposition;

namespace ClustermgrExporter.Commands.Setup;

/// <summary>Checks the limits of the exporter's scrape jobs. Only an incident reaches them, and then the whole scrape
/// fails.</summary>
/// <param name="settings">The configuration of Prometheus; null if the server does not show it.</param>
internal sealed class ScrapeLimits(YamlNode? settings, List<JsonNode> targets)
{
    public Check CheckLabels()
    {
        const string Link = "label-limit";
        const string Key = "label_value_length_limit";
        if (settings is null)
        {
            return Check.Skip(Link, "this server does not show its configuration");
        }
        var lowest = FindLowest(Key);
        return lowest < Incident.MaxDescription
            ? Check.Fail(
                Link,
                $"{Key} is {lowest}, so the scrape fails during an incident",
                $"set it to {Incident.MaxDescription} or more for this job"
            )
            : Check.Ok(Link, lowest is null ? "none" : $"{lowest} bytes");
    }

    public IEnumerable<Check> FindLowSampleLimit(int clusters)
    {
        var (lowest, needed) = (FindLowest("sample_limit"), (long)clusters * Catalogue.MaxSamplesPerCluster);
        if (lowest < needed)
        {
            yield return Check.Warn(
                "sample-limit",
                $"sample_limit is {lowest}, so the scrape can fail during a large incident",
                $"set it to {needed} for this job, or to 0 for no limit"
            );
        }
    }

    private int? FindLowest(string key)
    {
        var jobs = targets.Select(target => $"{target["scrapePool"]}").ToHashSet();
        return (settings?.Find("scrape_configs")?.Items ?? [])
            .Where(job => jobs.Contains(job.Find("job_name")?.Text ?? ""))
            .Select(job => (job.Find(key) ?? settings!.Find("global")?.Find(key))?.Text)
            .Min(text => int.TryParse(text, out var limit) && limit > 0 ? limit : (int?)null);
    }
}
