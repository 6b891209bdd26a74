using ClustermgrExporter.RuleEngine.PromQl;
using ClustermgrExporter.RuleEngine.Templates;

namespace ClustermgrExporter.RuleEngine;

/// <summary>Evaluates recording and alerting rules on a series store, with the semantics of Prometheus.</summary>
internal class RuleEvaluator(RuleSet rules, SeriesStore store)
{
    public const string Alerts = "ALERTS";

    private Dictionary<(Rule, LabelSet), ActiveAlert> _active = [];

    public RuleSet Rules { get; private set; } = rules;

    public SeriesStore Store => store;

    public IReadOnlyCollection<ActiveAlert> Active => _active.Values;

    /// <summary>The time of the first evaluation, in monotonic seconds.</summary>
    public double? FirstEvaluatedAt { get; private set; }

    /// <summary>The error message of each rule that failed in the latest evaluation, by rule name.</summary>
    public Dictionary<string, string> Failures { get; } = new(StringComparer.Ordinal);

    /// <summary>Restores the alerts that were pending or firing before a restart. They stay active at least until the
    /// first evaluation on complete data.</summary>
    public void Restore(IEnumerable<ActiveAlert> alerts)
    {
        foreach (var alert in alerts)
        {
            _active[(alert.Rule, alert.Labels)] = alert;
        }
    }

    /// <summary>Evaluates the rules on copies of the active alerts, so the real alerts do not change state.</summary>
    protected IReadOnlyCollection<ActiveAlert> Preview(Instant at)
    {
        var (original, first) = (_active, FirstEvaluatedAt);
        _active = original.ToDictionary(entry => entry.Key, entry => entry.Value.Clone());
        Evaluate(at, isComplete: false);
        (var preview, _active, FirstEvaluatedAt) = (_active, original, first);
        return preview.Values;
    }

    /// <summary>Replaces the rules. Keeps all samples, and the active alerts whose rule still exists.</summary>
    protected void ReplaceRules(RuleSet next)
    {
        var alerts = Active;
        (Rules, _active) = (next, []);
        Failures.Clear();
        foreach (var alert in alerts)
        {
            if (next.Find(alert.Rule.Name, name => alert.Labels[name]) is { } rule)
            {
                alert.Rule = rule;
                _active[(rule, alert.Labels)] = alert;
            }
        }
    }

    /// <summary>Evaluates all rules. The caller must have added the samples for this instant.</summary>
    /// <param name="isComplete">False while some data has not been polled yet; restored alerts are then kept.</param>
    public void Evaluate(Instant at, bool isComplete = true)
    {
        FirstEvaluatedAt ??= at.MonotonicSeconds;
        Failures.Clear();
        foreach (var rule in Rules.All)
        {
            try
            {
                var found = Evaluate(rule.Expression, at);
                if (rule.IsAlert)
                {
                    UpdateAlerts(rule, found, at, isComplete);
                }
                else
                {
                    Record(rule, found, at);
                }
                store.SetEvaluated(rule.Name, at.Sample);
            }
            catch (Exception e)
            {
                // Only this rule fails. Its alerts keep their state, as in Prometheus.
                Failures[rule.Name] = e.Message;
            }
        }
    }

    public static List<QueryRow> Query(string text, Instant at) => Query(PromQlParser.Parse(text), at);

    public static List<QueryRow> Query(Expression query, Instant at) =>
        [.. Evaluate(query, at).Select(element => new QueryRow(element.Labels.Pairs.ToDictionary(), element.Value))];

    /// <summary>Evaluates an expression as a vector; a scalar becomes one element without labels.</summary>
    private static List<Element> Evaluate(Expression expression, Instant at) =>
        expression.IsScalar
            ? [new Element(at.Store.Labels.Empty, expression.EvaluateScalar(at))]
            : expression.EvaluateVector(at);

    private void Record(Rule rule, List<Element> found, Instant at)
    {
        foreach (var element in found)
        {
            var labels = element.Labels;
            foreach (var (name, value) in rule.Labels)
            {
                labels = labels.With(name, value);
            }
            store.Add(rule.Name, labels, at.Sample, element.Value);
        }
    }

    private void UpdateAlerts(Rule rule, List<Element> found, Instant at, bool isComplete)
    {
        if (found.Count == 0 && !HasAlerts(rule))
        {
            return;
        }
        var matching = new Dictionary<LabelSet, double>();
        foreach (var element in found)
        {
            var labels = GetLabels(rule, element, at);
            if (!matching.TryAdd(labels, element.Value))
            {
                throw new EvaluationException($"two of its alerts have the labels {labels}");
            }
        }
        foreach (var (labels, value) in matching)
        {
            if (!_active.TryGetValue((rule, labels), out var alert))
            {
                _active[(rule, labels)] = alert = AdoptRestoredAlert(rule, labels)
                    ?? new(rule, labels, at.MonotonicSeconds);
            }
            alert.Value = value;
            alert.KeepFiringSince = null;
        }
        foreach (var alert in _active.Values.Where(alert => ReferenceEquals(alert.Rule, rule)).ToList())
        {
            var holds = alert.IsActiveNow = matching.ContainsKey(alert.Labels);
            alert.Restored &= !isComplete;
            if (!holds && !alert.Restored && !KeepsFiring(alert, at.MonotonicSeconds))
            {
                _active.Remove((alert.Rule, alert.Labels));
                continue;
            }
            if (
                holds
                && alert.State == AlertState.Pending
                && at.MonotonicSeconds - alert.ActiveAt >= rule.For.TotalSeconds
            )
            {
                alert.State = AlertState.Firing;
                alert.FiredAt = at.MonotonicSeconds;
            }
            var state = alert.State == AlertState.Firing ? "firing" : "pending";
            store.Add(Alerts, alert.Labels.With("alertstate", state), at.Sample, 1);
        }
    }

    private bool HasAlerts(Rule rule)
    {
        foreach (var alert in _active.Values)
        {
            if (ReferenceEquals(alert.Rule, rule))
            {
                return true;
            }
        }
        return false;
    }

    private static LabelSet GetLabels(Rule rule, Element element, Instant at)
    {
        var labels = rule
            .Labels.Append(KeyValuePair.Create("alertname", rule.Name))
            .Aggregate(element.Labels, (set, label) => set.With(label.Key, label.Value));
        if (rule.LabelTemplates.IsEmpty)
        {
            return labels;
        }
        var context = AlertTexts.CreateContext(
            element.Labels.Pairs.ToDictionary(),
            element.Value,
            at,
            ImmutableDictionary<string, string>.Empty
        );
        return rule.LabelTemplates.Aggregate(labels, (set, label) =>
            set.With(label.Key, AlertTexts.Render(label.Value, context))
        );
    }

    /// <summary>Returns the labels under which a restored alert may have been saved.</summary>
    protected virtual LabelSet GetFormerLabels(LabelSet labels) => labels;

    private ActiveAlert? AdoptRestoredAlert(Rule rule, LabelSet labels)
    {
        var before = GetFormerLabels(labels);
        if (before == labels || !_active.Remove((rule, before), out var saved))
        {
            return null;
        }
        saved.Labels = labels;
        return saved;
    }

    private static bool KeepsFiring(ActiveAlert alert, double now)
    {
        if (alert.State != AlertState.Firing || alert.Rule.KeepFiringFor == TimeSpan.Zero)
        {
            return false;
        }
        alert.KeepFiringSince ??= now;
        return now - alert.KeepFiringSince < alert.Rule.KeepFiringFor.TotalSeconds;
    }
}
