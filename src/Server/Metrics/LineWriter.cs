using System.Buffers;
using System.Runtime.InteropServices;
using Clustermgr.Sources.Access;
using ClustermgrExporter.Status.Verdicts;

namespace ClustermgrExporter.Metrics;

/// <param name="labels">All labels, including "cluster", in a buffer that the observer may change.</param>
internal delegate void SampleObserver(string metric, Span<KeyValuePair<string, string>> labels, double value);

/// <summary>Renders sample lines into a reusable buffer, one metric family at a time.</summary>
/// <param name="observer">If set, samples are passed to the observer instead of being rendered.</param>
internal sealed class LineWriter(string? cluster = null, SampleObserver? observer = null)
{
    private static readonly string[] Bounds =
    [
        .. Histogram.BoundsMs.Select(bound => string.Create(CultureInfo.InvariantCulture, $",le=\"{bound / 1000.0}\"")),
        ",le=\"+Inf\"",
    ];

    private readonly ArrayBufferWriter<byte> _lines = new();
    private readonly List<KeyValuePair<string, string>> _pairs = [];
    private Family? _family;

    /// <summary>The value of the "cluster" label. Null for the exporter's own metrics, which lack that label.</summary>
    public string? Cluster { get; set; } = cluster;

    /// <summary>Renders the samples of one family. The result is valid until the next call.</summary>
    /// <param name="fault">Receives an exception from rendering; the result is then empty. Null to rethrow.</param>
    public ReadOnlySpan<byte> Render<T>(FamilyRenderer<T> family, T source, RenderFault? fault = null)
    {
        _lines.ResetWrittenCount();
        _family = family.Family;
        try
        {
            family.Write(this, source);
        }
        // A bug in one metric family must not fail the whole scrape.
        catch (Exception e) when (fault is not null && e is not OutOfMemoryException)
        {
            _lines.ResetWrittenCount();
            fault(family.Family.Name, e);
        }
        return _lines.WrittenSpan;
    }

    /// <summary>Writes one sample of the current family, unless the value is absent.</summary>
    /// <param name="labels">The values of the family's labels, excluding "cluster".</param>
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
            _pairs.Clear();
            for (var i = 0; i < family.Labels.Length; i++)
            {
                _pairs.Add(new(family.Labels[i], i < first ? Cluster! : labels[i - first]));
            }
            observer(family.Name, CollectionsMarshal.AsSpan(_pairs), value.ToDouble());
            return;
        }
        for (var i = 0; i < family.Labels.Length; i++)
        {
            Append(family.BeforeLabel(i));
            AppendLabel(i < first ? Cluster! : labels[i - first]);
        }
        Append(family.BeforeValue);
        _lines.Advance(value.Write(_lines.GetSpan(SampleValue.MaxLength)));
        Append("\n"u8);
    }

    /// <summary>Writes an info sample (value 1) with extra labels. The caller must validate the label names.</summary>
    public void AddInfo(IEnumerable<KeyValuePair<string, string>> labels)
    {
        if (observer is not null)
        {
            observer(_family!.Name, [new(_family.Labels[0], Cluster!), .. labels], 1);
            return;
        }
        Append(_family!.BeforeLabel(0));
        AppendLabel(Cluster!);
        foreach (var (name, value) in labels)
        {
            Encoding.UTF8.GetBytes($"\",{name}=\"", _lines);
            AppendLabel(value);
        }
        Append(_family.BeforeValue);
        Append("1\n"u8);
    }

    /// <summary>Writes a histogram with one label beside "cluster". The rule engine does not read histograms.</summary>
    public void Add(Histogram histogram, string label)
    {
        if (observer is not null)
        {
            return;
        }
        foreach (var (index, count) in histogram.Buckets.Index())
        {
            AddLine("bucket", Bounds[index], count);
        }
        AddLine("sum", "", Math.Round(histogram.Seconds, 3));
        AddLine("count", "", histogram.Count);

        void AddLine(string suffix, string bound, SampleValue value)
        {
            Encoding.UTF8.GetBytes($"{_family!.Name}_{suffix}{{cluster=\"", _lines);
            AppendLabel(Cluster!);
            Encoding.UTF8.GetBytes($"\",{_family.Labels[1]}=\"{label}\"{bound}}} ", _lines);
            _lines.Advance(value.Write(_lines.GetSpan(SampleValue.MaxLength)));
            Append("\n"u8);
        }
    }

    /// <summary>Encodes an unpaired surrogate as U+FFFD, because strict parsers reject invalid UTF-8.</summary>
    private void AppendLabel(string value)
    {
        var text = LabelText.Escape(value);
        _lines.Advance(Encoding.UTF8.GetBytes(text, _lines.GetSpan(3 * text.Length)));
    }

    /// <summary>Faster than the Write extension, which calls the buffer through an interface.</summary>
    private void Append(ReadOnlySpan<byte> bytes)
    {
        bytes.CopyTo(_lines.GetSpan(bytes.Length));
        _lines.Advance(bytes.Length);
    }
}
