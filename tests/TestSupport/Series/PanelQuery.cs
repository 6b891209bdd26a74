namespace ClustermgrExporter.Tests.Support;

/// <summary>One query of a panel.</summary>
/// <param name="Instant">True for an instant query, false for a range query.</param>
internal sealed record PanelQuery(string Panel, string RefId, string Expression, bool Instant);
