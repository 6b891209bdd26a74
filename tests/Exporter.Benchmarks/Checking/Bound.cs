using System.Text.Json.Serialization;

namespace ClustermgrExporter.Benchmarks.Checking;

/// <summary>The baseline and tolerance of one measurement in bounds.json.</summary>
/// <param name="Name">The name of the measurement.</param>
/// <param name="Worse">Whether a higher or a lower value is a regression.</param>
/// <param name="Slack">The tolerance for noise between runs, as a fraction of the baseline.</param>
internal sealed record Bound(string Name, Worse Worse, double Slack)
{
    public required double Recorded { get; set; }

    [JsonIgnore]
    public double Value => Worse == Worse.More ? Recorded * (1 + Slack) : Recorded * (1 - Slack);

    public bool Holds(double measured) => Worse == Worse.More ? measured <= Value : measured >= Value;
}
