using Clustermgr.Formatting;

namespace ClustermgrExporter.Alerting.Rules.Editing;

/// <summary>A number in the expression of a built-in alert that users may change with --set=ALERT.NAME=VALUE.</summary>
/// <param name="Alert">The alert's name without the "Clustermgr" prefix.</param>
internal sealed record RuleThreshold(string Alert, string Name, double Min, double Max, string Unit, bool Whole = false)
{
    public string Bounds => $"{Min} to {Max} {Unit}";

    public Parsed<string> Parse(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
        && value >= Min
        && value <= Max
        && (!Whole || value == Math.Floor(value))
            ? value.ToString(CultureInfo.InvariantCulture)
            : new Invalid($"it must be a {(Whole ? "whole " : "")}number from {Bounds}");
}
