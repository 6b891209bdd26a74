namespace ClustermgrExporter.Metrics;

internal sealed class Family
{
    private readonly byte[] _text;
    private readonly byte[] _openMetrics;
    private readonly byte[][] _beforeLabel;
    private readonly byte[] _beforeValue;

    /// <param name="name">The metric name; for a histogram, without suffixes such as _bucket.</param>
    /// <param name="labels">The label names in output order, separated by spaces.</param>
    /// <param name="help">The HELP text. It must not contain characters that need escaping.</param>
    /// <param name="notes">Text for docs/metrics.md: the source field, when the series is absent, and caveats.</param>
    /// <param name="type">Null to derive the type from the suffix of the name. A name with _info is a gauge: the
    /// OpenTelemetry Collector would drop the suffix from a family of the type info.</param>
    public Family(string name, string labels, string help, string notes, MetricType? type = null)
    {
        (Type, Bare) =
            type is { } known ? (known, name)
            : name.EndsWith("_total", StringComparison.Ordinal) ? (MetricType.Counter, name[..^"_total".Length])
            : (MetricType.Gauge, name);
        Name = name;
        Labels = [.. labels.Split(' ', StringSplitOptions.RemoveEmptyEntries)];
        Help = help;
        Notes = notes;
        Unit =
            Bare.EndsWith("_seconds", StringComparison.Ordinal) ? "seconds"
            : Bare.EndsWith("_bytes", StringComparison.Ordinal) ? "bytes"
            : "";
        _text = Encoding.UTF8.GetBytes($"# HELP {name} {help}\n# TYPE {name} {TypeName}\n");
        var unitLine = Unit == "" ? "" : $"# UNIT {Bare} {Unit}\n";
        _openMetrics = Encoding.UTF8.GetBytes($"# TYPE {Bare} {TypeName}\n{unitLine}# HELP {Bare} {help}\n");
        _beforeLabel =
        [
            .. Labels.Select((label, i) => Encoding.UTF8.GetBytes(i == 0 ? $"{name}{{{label}=\"" : $"\",{label}=\"")),
        ];
        _beforeValue = Encoding.UTF8.GetBytes(Labels.IsEmpty ? $"{name} " : "\"} ");
    }

    public string Name { get; }

    /// <summary>The family name in OpenMetrics: the metric name without _total.</summary>
    public string Bare { get; }

    public MetricType Type { get; }
    public string TypeName => Type.ToString().ToLowerInvariant();
    public ImmutableArray<string> Labels { get; }
    public string Help { get; }
    public string Notes { get; }

    public string Unit { get; }

    public ReadOnlySpan<byte> Header(MetricsFormat format) =>
        format == MetricsFormat.OpenMetrics1 ? _openMetrics : _text;

    /// <summary>Returns the text before a label value: <c>name{first="</c> or <c>",next="</c>.</summary>
    public ReadOnlySpan<byte> BeforeLabel(int index) => _beforeLabel[index];

    public ReadOnlySpan<byte> BeforeValue => _beforeValue;
}
