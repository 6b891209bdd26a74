namespace ClustermgrExporter.Web;

/// <summary>A target group in the Prometheus HTTP service discovery format.</summary>
internal sealed record SdTarget(string[] Targets, SortedDictionary<string, string> Labels);
