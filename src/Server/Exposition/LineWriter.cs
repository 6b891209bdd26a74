using System.Buffers;

namespace ClustermgrExporter.Exposition;

/// <param name="labels">With the leading one, in the order of the family.</param>
internal delegate void SampleObserver(string metric, KeyValuePair<string, string>[] labels, double value);

/// <summary>Writes the sample lines of one family of one cluster after the other, into a buffer.</summary>
/// <param name="observer">Receives the samples, of which no lines are written then.</param>
internal sealed class LineWriter(string? cluster = null, SampleObserver? observer = null)
{
    private readonly ArrayBufferWriter<byte> _lines = new();
    private Family? _family;

    /// <summary>The first label of the lines that follow; null for the exporter's own, which have none.</summary>
    public string? Cluster { get; set; } = cluster;

    /// <summary>Writes the lines of one family; they are valid until the next call.</summary>
    /// <param name="fault">Called if they cannot be written; the family then has none. Null to throw.</param>
    public ReadOnlySpan<byte> Render<T>(FamilyRenderer<T> family, T source, RenderFault? fault = null)
    {
        _lines.ResetWrittenCount();
        _family = family.Family;
        try
        {
            family.Write(this, source);
        }
        // Only the lines of one family are lost, not the page of every cluster.
        catch (Exception e) when (fault is not null)
        {
            _lines.ResetWrittenCount();
            fault(family.Family.Name, e);
        }
        return _lines.WrittenSpan;
    }

    /// <summary>Writes one line of the current family, or none if the value is absent.</summary>
    /// <param name="value">The sample's value.</param>
    /// <param name="labels">Values for the family's labels, without the cluster.</param>
    public void Add(SampleValue value, params ReadOnlySpan<string> labels)
    {
        if (value.IsAbsent)
        {
            return;
        }
        var family = _family!;
        var first = Cluster is null ? 0 : 1;
        if (labels.Length + first != family.Labels.Length)
        {
            throw new InvalidOperationException($"{family.Name} has the labels {string.Join(", ", family.Labels)}");
        }
        if (observer is not null)
        {
            var pairs = new KeyValuePair<string, string>[family.Labels.Length];
            for (var i = 0; i < pairs.Length; i++)
            {
                pairs[i] = new(family.Labels[i], i < first ? Cluster! : labels[i - first]);
            }
            observer(family.Name, pairs, value.ToDouble());
            return;
        }
        for (var i = 0; i < family.Labels.Length; i++)
        {
            _lines.Write(family.BeforeLabel(i));
            AppendLabel(i < first ? Cluster! : labels[i - first]);
        }
        _lines.Write(family.BeforeValue);
        _lines.Advance(value.Write(_lines.GetSpan(SampleValue.MaxLength)));
        _lines.Write("\n"u8);
    }

    /// <summary>Writes one line of the current family with the value 1 and additional labels, whose names must be
    /// valid.</summary>
    public void AddInfo(IEnumerable<KeyValuePair<string, string>> labels)
    {
        if (observer is not null)
        {
            observer(_family!.Name, [new(_family.Labels[0], Cluster!), .. labels], 1);
            return;
        }
        _lines.Write(_family!.BeforeLabel(0));
        AppendLabel(Cluster!);
        foreach (var (name, value) in labels)
        {
            Encoding.UTF8.GetBytes($"\",{name}=\"", _lines);
            AppendLabel(value);
        }
        _lines.Write(_family.BeforeValue);
        _lines.Write("1\n"u8);
    }

    /// <summary>Half a surrogate pair becomes U+FFFD: otherwise a strict reader would reject the whole page.</summary>
    private void AppendLabel(string value) => Encoding.UTF8.GetBytes(LabelText.Escape(value), _lines);
}

internal static class LabelText
{
    /// <summary>A label value as both formats want it, and a string of PromQL, between its quotes.</summary>
    public static string Escape(string value) =>
        !value.AsSpan().ContainsAny('\\', '"', '\n')
            ? value
            : value.Replace(@"\", @"\\").Replace("\"", "\\\"").Replace("\n", @"\n");
}
