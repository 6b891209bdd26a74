using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.RuleEngine;

/// <summary>The state of a pending or firing alert. Times of type double are monotonic seconds.</summary>
internal sealed class ActiveAlert(Rule rule, LabelSet labels, double activeAt)
{
    /// <summary>Texts that query a range are rendered again after this time: a sample may have left it.</summary>
    private const double MaxTextAgeSeconds = 60;

    public Rule Rule { get; set; } = rule;

    /// <summary>All labels of the alert, including alertname and the labels that the rule adds.</summary>
    public LabelSet Labels
    {
        get;
        set => (field, SortedLabels) = (value, Sort(value));
    } = labels;

    public ImmutableSortedDictionary<string, string> SortedLabels { get; private set; } = Sort(labels);

    public AlertState State { get; set; }

    public double Value { get; set; }

    /// <summary>When the rule's expression began to match.</summary>
    public double ActiveAt { get; set; } = activeAt;

    public double? FiredAt { get; set; }

    /// <summary>When the expression stopped matching, while keep_firing_for keeps the alert firing; otherwise
    /// null.</summary>
    public double? KeepFiringSince { get; set; }

    /// <summary>Whether the rule's expression matched in the latest evaluation.</summary>
    public bool IsActiveNow { get; set; }

    /// <summary>Whether the alert was restored after a restart and has not yet been evaluated on complete
    /// data.</summary>
    public bool Restored { get; set; }

    /// <summary>The wall-clock time at which the alert began to fire. Fixed once the alert has been sent.</summary>
    public DateTimeOffset? StartsAt { get; set; }

    /// <summary><see cref="ActiveAt"/> as wall-clock time, computed once or restored from the state file.</summary>
    public DateTimeOffset? ActiveAtWall { get; set; }

    /// <summary>The annotations as rendered when the expression last matched; null until first rendered. Rendering them
    /// later would describe a healthy cluster or, just after a restart, missing data.</summary>
    public AlertTexts? Texts { get; set; }

    private double _renderedAt = double.NaN;
    private int _inputHash;

    public bool WasSent { get; set; }

    /// <summary>Returns the alert's texts, and renders them again if the expression matches and their inputs have
    /// changed. Rendering every time would take a third of the CPU in a large outage.</summary>
    public AlertTexts GetTexts(Instant at, AlertTemplateGlobals site)
    {
        if (
            Texts is null
            || (
                IsActiveNow
                && !Rule.HasExternalTexts
                && _renderedAt != at.MonotonicSeconds
                && !AreTextsCurrent(at, site)
            )
        )
        {
            Texts = AlertTexts.Render(this, at, site);
            (_renderedAt, _inputHash) = (at.MonotonicSeconds, HashInputs(at, site));
        }
        return KeepFiringSince is null ? Texts : Texts.End();
    }

    public ActiveAlert Clone() => (ActiveAlert)MemberwiseClone();

    /// <param name="now">The monotonic time in seconds that corresponds to <paramref name="wall"/>.</param>
    public DateTimeOffset GetSince(double now, DateTimeOffset wall) =>
        ActiveAtWall ??= wall - TimeSpan.FromSeconds(now - ActiveAt);

    private bool AreTextsCurrent(Instant at, AlertTemplateGlobals site) =>
        Texts!.Inputs is not null
        && (!Texts.HasRange || at.MonotonicSeconds - _renderedAt < MaxTextAgeSeconds)
        && _inputHash == HashInputs(at, site);

    private int HashInputs(Instant at, AlertTemplateGlobals site)
    {
        var hash = HashCode.Combine(Rule, Labels, Value, site);
        foreach (var metric in Texts!.Inputs ?? [])
        {
            foreach (var series in at.Store.Find(metric))
            {
                var value = series.At(at.Sample);
                hash = HashCode.Combine(hash, series.Labels, value.HasValue, value);
            }
        }
        return hash;
    }

    private static ImmutableSortedDictionary<string, string> Sort(LabelSet labels) =>
        labels.Pairs.ToImmutableSortedDictionary(StringComparer.Ordinal);
}
