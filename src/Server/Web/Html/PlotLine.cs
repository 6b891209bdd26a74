using Clustermgr.Formatting;
using ClustermgrExporter.History;

namespace ClustermgrExporter.Web.Html;

/// <param name="Value">Returns the value to plot for a sample, or null if it is unknown.</param>
internal sealed record PlotLine(Message Name, string Class, Func<Sample, double?> Value);
