namespace ClustermgrExporter.Tests.Support;

/// <summary>A page that Prometheus sends to Alertmanager. Times are in seconds.</summary>
/// <param name="To">When it is sent as resolved; null if it never is.</param>
internal sealed record SentPage(string Alert, string Labels, int From, int? To, string FirstTitle, string LastTitle)
{
    /// <summary>The alert's name and all its labels.</summary>
    public string Identity { get; } = $"{Alert}{{{Labels}}}";

    public string GetLabel(string name) =>
        new Firing(Alert, BuiltInRules.PageSeverity, Labels, default, default).GetLabel(name);
}
