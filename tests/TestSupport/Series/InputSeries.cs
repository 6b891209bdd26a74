using ClustermgrExporter.RuleEngine;
using ClustermgrExporter.RuleEngine.PromQl;

namespace ClustermgrExporter.Tests.Support;

/// <summary>The samples that Prometheus would have scraped from the exporters. Values are run-length encoded, so that
/// hundreds of incidents fit in memory.</summary>
internal sealed class InputSeries(TimeSpan interval)
{
    private readonly Dictionary<string, List<SeriesRun>> _runs = new(StringComparer.Ordinal);

    public TimeSpan Interval => interval;

    public int Scrapes { get; private set; }

    /// <summary>Appends one scrape.</summary>
    /// <param name="samples">Values keyed by series, written as name{labels}.</param>
    public void Add(IEnumerable<KeyValuePair<string, string>> samples)
    {
        var present = new HashSet<List<SeriesRun>>(_runs.Count);
        foreach (var (series, value) in samples)
        {
            if (!_runs.TryGetValue(series, out var runs))
            {
                _runs.Add(string.Intern(series), runs = []);
            }
            if (!present.Add(runs))
            {
                throw new ArgumentException($"{series} comes twice", nameof(samples));
            }
            if (runs.Count == 0 || runs[^1].Value != value)
            {
                runs.Add(new SeriesRun(Scrapes, string.Intern(value)));
            }
        }
        foreach (var runs in _runs.Values.Where(runs => runs[^1].Value is not null && !present.Contains(runs)))
        {
            runs.Add(new SeriesRun(Scrapes, null));
        }
        Scrapes++;
    }

    /// <summary>Returns the value of each series of a metric in the scrape at that time.</summary>
    public IEnumerable<string> GetValues(string metric, TimeSpan at) =>
        _runs
            .Where(series => series.Key.StartsWith($"{metric}{{", StringComparison.Ordinal))
            .Select(series => series.Value.FindLast(run => run.Start <= at / interval).Value)
            .OfType<string>();

    /// <summary>Returns the size of the longest label value, in bytes.</summary>
    public int GetLongestLabel() =>
        _runs
            .Keys.SelectMany(key => SampleLine.ParseSeries(key).Labels)
            .Max(label => Encoding.UTF8.GetByteCount(label.Value));

    /// <summary>Returns a copy in which the given scrape failed, so every series is stale until the next
    /// scrape.</summary>
    public InputSeries WithoutScrape(int failed) => Changed(Scrapes, values =>
        {
            values[failed] = null;
            return values;
        });

    /// <summary>Returns a copy without the earlier scrapes, as seen by a Prometheus that starts with empty
    /// storage.</summary>
    public InputSeries From(int first) => Changed(Scrapes - first, values => values[first..]);

    /// <summary>Returns a copy with renamed series.</summary>
    /// <param name="rename">Maps a series, written as name{labels}, to its new name.</param>
    public InputSeries Renamed(Func<string, string> rename)
    {
        var renamed = new InputSeries(interval) { Scrapes = Scrapes };
        foreach (var (series, runs) in _runs)
        {
            renamed._runs.Add(rename(series), runs);
        }
        return renamed;
    }

    /// <summary>Merges the series of both inputs. The result has the length of this input.</summary>
    public InputSeries Beside(InputSeries other)
    {
        var both = new InputSeries(interval) { Scrapes = Scrapes };
        foreach (var (series, runs) in _runs)
        {
            both._runs.Add(series, runs);
        }
        foreach (var (series, runs) in other._runs)
        {
            List<SeriesRun> kept = [.. runs.Where(run => run.Start < Scrapes)];
            if (kept.Count == 0)
            {
                continue;
            }
            if (other.Scrapes < Scrapes && kept[^1].Value is not null)
            {
                kept.Add(new SeriesRun(other.Scrapes, null));
            }
            both._runs.Add(series, kept);
        }
        return both;
    }

    /// <summary>Returns a promtool test file that queries the firing alerts at each step.</summary>
    /// <param name="rules">Path of the rule file.</param>
    /// <param name="metrics">Metrics that the rules read.</param>
    /// <param name="more">Additional lines in promtool's format.</param>
    public string TestFile(string rules, IReadOnlySet<string> metrics, IEnumerable<string> more)
    {
        var text = new StringBuilder();
        text.Append(
            CultureInfo.InvariantCulture,
            $"rule_files: [{JsonSerializer.Serialize(rules)}]\nevaluation_interval: {Seconds(interval)}\n"
        );
        text.Append(CultureInfo.InvariantCulture, $"tests:\n- interval: {Seconds(interval)}\n  input_series:\n");
        var series = _runs.Where(entry =>
            metrics.Contains(entry.Key[..entry.Key.IndexOf('{', StringComparison.Ordinal)])
        );
        foreach (var (name, runs) in series)
        {
            text.Append(CultureInfo.InvariantCulture, $"  - {{series: {JsonSerializer.Serialize(name)}, values: \"");
            Write(text, runs);
            text.Append("\"}\n");
        }
        text.Append("  promql_expr_test:\n");
        for (var step = 0; step < Scrapes; step++)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"  - {{expr: '{AlertTimeline.Query}', eval_time: {Seconds(step * interval)}}}\n"
            );
        }
        foreach (var line in more)
        {
            text.Append(line).Append('\n');
        }
        return text.ToString();
    }

    /// <summary>Runs the exporter's own evaluator with all series in one store, as in Prometheus.</summary>
    public AlertTimeline Evaluate(AlertRules rules) =>
        Evaluate(rules, times => new() { [""] = new(rules, times, null) }, static (_, _) => "");

    /// <summary>Evaluates the rules that are loaded at each time. Recorded series outlast their rules.</summary>
    public AlertTimeline Evaluate(Func<TimeSpan, AlertRules> getLoaded)
    {
        var store = new SeriesStore(new SampleTimes());
        var feed = new Feed(this, getLoaded(Scrapes * interval), (_, _) => store);
        var steps = new SortedDictionary<TimeSpan, HashSet<(string, string, string)>>();
        var evaluator = new RuleEvaluator(getLoaded(default), store);
        for (var step = 0; step < Scrapes; step++)
        {
            var at = step * interval;
            evaluator = getLoaded(at) == getLoaded(at - interval) ? evaluator : new(getLoaded(at), store);
            var sample = store.Times.Add(at.TotalSeconds, double.PositiveInfinity);
            feed.Add(step, sample);
            evaluator.Evaluate(new Instant(store, sample, at.TotalSeconds));
            Assert.Empty(evaluator.Failures);
            steps[at] = [.. Firing(evaluator.Active)];
        }
        return AlertTimeline.Of(steps, interval, "");
    }

    /// <summary>Returns the paging alerts that Prometheus would send.</summary>
    public List<SentPage> GetSentPages(AlertRules rules)
    {
        var titles = new Dictionary<(string Alert, string Labels, double At), string>();
        var timeline = Evaluate(
            rules,
            times => new() { [""] = new(rules, times, null) },
            static (_, _) => "",
            onStep: AddTitles
        );
        return
        [
            .. timeline.Pages.Select(page => new SentPage(
                page.Alert,
                page.Labels,
                (int)page.From.TotalSeconds,
                page.To < (Scrapes - 1) * interval ? (int)(page.To + interval).TotalSeconds : null,
                titles[(page.Alert, page.Labels, page.From.TotalSeconds)],
                titles[(page.Alert, page.Labels, page.To.TotalSeconds)]
            )),
        ];

        void AddTitles(ClusterRuleEvaluator evaluator, Instant at)
        {
            evaluator.Site = SiteGlobals.Create(new() { Alertmanagers = [] }, new("http://exporter:19998/"));
            var messages = new AlertDispatcher().GetMessages(
                evaluator,
                at,
                true,
                false,
                false,
                DateTimeOffset.UnixEpoch,
                new() { Alertmanagers = [] }
            );
            foreach (var message in messages)
            {
                var (alert, _, labels) = AlertTimeline.Read(message.Labels.ToDictionary());
                titles[(alert, labels, at.UnixSeconds)] = message.Annotations.ToDictionary()["summary"];
            }
        }
    }

    /// <summary>Evaluates the rules as the exporter does: separately for each cluster and for the exporter's own
    /// series.</summary>
    /// <param name="restarts">Optional times at which the exporter restarts, and the directory for its state
    /// file.</param>
    public AlertTimeline EvaluateApart(AlertRules rules, (IReadOnlySet<TimeSpan> At, string Folder)? restarts = null)
    {
        var clusters = _runs
            .Keys.Select(key => SampleLine.ParseSeries(key))
            .Select(name => ClusterOf(name.Metric, name.Labels))
            .Where(cluster => cluster.Length > 0)
            .ToHashSet(StringComparer.Ordinal);
        return Evaluate(
            rules,
            times =>
            {
                var exporter = new ClusterRuleEvaluator(BuiltInRules.SelectExporterRules(rules), times, null, rules);
                var evaluators = new Dictionary<string, ClusterRuleEvaluator> { [""] = exporter };
                foreach (var cluster in clusters)
                {
                    evaluators.Add(cluster, new(BuiltInRules.SelectClusterRules(rules), times, exporter));
                }
                return evaluators;
            },
            ClusterOf,
            restarts
        );
    }

    /// <summary>Returns the cluster of a series, or an empty string for the exporter's own series.</summary>
    private static string ClusterOf(string metric, KeyValuePair<string, string>[] labels) =>
        metric.StartsWith("clustermgr_exporter_", StringComparison.Ordinal)
            ? ""
            : labels.FirstOrDefault(label => label.Key == "cluster").Value ?? "";

    /// <param name="arrange">Creates the evaluators, keyed by cluster.</param>
    /// <param name="clusterOf">Returns the key of the evaluator that a series belongs to.</param>
    private AlertTimeline Evaluate(
        AlertRules rules,
        Func<SampleTimes, Dictionary<string, ClusterRuleEvaluator>> arrange,
        Func<string, KeyValuePair<string, string>[], string> clusterOf,
        (IReadOnlySet<TimeSpan> At, string Folder)? restarts = null,
        Action<ClusterRuleEvaluator, Instant>? onStep = null
    )
    {
        var times = new SampleTimes();
        var evaluators = arrange(times);
        var failures = new SortedSet<string>(StringComparer.Ordinal);
        var steps = new SortedDictionary<TimeSpan, HashSet<(string, string, string)>>();
        var feed = new Feed(this, rules, (metric, labels) => evaluators[clusterOf(metric, labels)].Store);
        var used = feed.Labels;
        for (var step = 0; step < Scrapes; step++)
        {
            var at = step * interval;
            var now = at.TotalSeconds;
            if (restarts?.At.Any(restart => restart > at - interval && restart <= at) is true)
            {
                var saved = SaveAndLoad(evaluators.Values, restarts.Value.Folder, now - interval.TotalSeconds);
                times = new SampleTimes();
                evaluators = arrange(times);
                feed = new Feed(this, rules, (metric, labels) => evaluators[clusterOf(metric, labels)].Store);
                used = feed.Labels;
                now -= interval.TotalSeconds / 2;
                saved.Restore(
                    rules,
                    times,
                    evaluators.GetValueOrDefault,
                    interval.TotalSeconds,
                    now,
                    DateTimeOffset.UnixEpoch.AddSeconds(now)
                );
                now = at.TotalSeconds;
            }
            var sample = times.Add(now, rules.MaxLookbackSeconds);
            feed.Add(step, sample);
            steps[at] = [];
            foreach (var evaluator in evaluators.Values)
            {
                evaluator.Evaluate(new Instant(evaluator.Store, sample, now), isComplete: true);
                onStep?.Invoke(evaluator, new Instant(evaluator.Store, sample, now));
                if (step % 30 == 0)
                {
                    evaluator.Store.Forget(
                        rules.GetLookbackSeconds,
                        used[evaluator.Store].Concat(evaluator.Active.Select(alert => alert.Labels))
                    );
                }
                failures.UnionWith(evaluator.Failures.Select(failure => $"{failure.Key}: {failure.Value}\n"));
                steps[at].UnionWith(Firing(evaluator.Active));
            }
        }
        return AlertTimeline.Of(steps, interval, string.Concat(failures));
    }

    private static SavedAlerts SaveAndLoad(IEnumerable<ClusterRuleEvaluator> evaluators, string folder, double now)
    {
        var log = new LoggerConfiguration().CreateLogger();
        using var storage = new StorageDirectory(folder, log);
        var file = new AlertStateFile(storage);
        var wall = DateTimeOffset.UnixEpoch.AddSeconds(now);
        var all = evaluators.ToList();
        file.Save(all, [], true, now, wall);
        file.Written.GetAwaiter().GetResult();
        file.DisposeAsync().AsTask().GetAwaiter().GetResult();
        return file.Load(wall)!;
    }

    /// <summary>Returns a store with all samples, plus the output of the recording rules at each scrape.</summary>
    public SeriesStore Recorded(AlertRules rules)
    {
        var store = new SeriesStore(new SampleTimes());
        var evaluator = new RuleEvaluator(rules, store);
        var feed = new Feed(this, rules, (_, _) => store);
        for (var step = 0; step < Scrapes; step++)
        {
            var now = (step * interval).TotalSeconds;
            var sample = store.Times.Add(now, double.PositiveInfinity);
            feed.Add(step, sample);
            evaluator.Evaluate(new Instant(store, sample, now));
            if (evaluator.Failures.Count > 0)
            {
                throw new InvalidOperationException(string.Join('\n', evaluator.Failures));
            }
        }
        return store;
    }

    /// <summary>Evaluates rules on top of previously recorded series.</summary>
    /// <param name="recorded">The result of <see cref="Recorded"/>.</param>
    public AlertTimeline Evaluate(AlertRules rules, SeriesStore recorded)
    {
        var store = new SeriesStore(recorded.Times, recorded, recorded.Labels);
        var evaluator = new RuleEvaluator(rules, store);
        var steps = new SortedDictionary<TimeSpan, HashSet<(string, string, string)>>();
        var failures = new SortedSet<string>(StringComparer.Ordinal);
        for (var step = 0; step < Scrapes; step++)
        {
            evaluator.Evaluate(new Instant(store, step, (step * interval).TotalSeconds));
            failures.UnionWith(evaluator.Failures.Select(failure => $"{failure.Key}: {failure.Value}\n"));
            steps[step * interval] = [.. Firing(evaluator.Active)];
        }
        return AlertTimeline.Of(steps, interval, string.Concat(failures));
    }

    private static IEnumerable<(string, string, string)> Firing(IEnumerable<ActiveAlert> alerts) =>
        alerts
            .Where(alert => alert.State == AlertState.Firing)
            .Select(alert => AlertTimeline.Read(alert.Labels.Pairs.ToDictionary()));

    /// <summary>Feeds the samples into series stores, one scrape at a time.</summary>
    private sealed class Feed
    {
        private readonly List<(string Metric, SeriesStore Store, LabelSet Labels, List<SeriesRun> Runs)> _series;
        private readonly int[] _at;

        public Feed(
            InputSeries input,
            AlertRules rules,
            Func<string, KeyValuePair<string, string>[], SeriesStore> storeOf
        )
        {
            _series =
            [
                .. input
                    ._runs.Select(entry => (Name: SampleLine.ParseSeries(entry.Key), Runs: entry.Value))
                    .Where(series => rules.UsesMetric(series.Name.Metric))
                    .Select(series =>
                        (
                            series.Name.Metric,
                            Store: storeOf(series.Name.Metric, series.Name.Labels),
                            series.Name.Labels,
                            series.Runs
                        )
                    )
                    .Select(series =>
                        (series.Metric, series.Store, series.Store.Labels.Intern(series.Labels), series.Runs)
                    ),
            ];
            _at = new int[_series.Count];
        }

        public ILookup<SeriesStore, LabelSet> Labels =>
            _series.ToLookup(series => series.Store, series => series.Labels);

        public void Add(int step, int sample)
        {
            for (var i = 0; i < _series.Count; i++)
            {
                var (metric, store, labels, runs) = _series[i];
                while (_at[i] + 1 < runs.Count && runs[_at[i] + 1].Start <= step)
                {
                    _at[i]++;
                }
                if (runs[_at[i]] is { Value: { } value, Start: var start } && start <= step)
                {
                    store.Add(metric, labels, sample, SampleLine.ParseValue(value));
                }
            }
        }
    }

    private static string Seconds(TimeSpan time) => time.TotalSeconds.ToString(CultureInfo.InvariantCulture) + "s";

    /// <param name="change">Transforms a series' values: one per scrape, null where the series is absent.</param>
    private InputSeries Changed(int scrapes, Func<string?[], string?[]> change)
    {
        var changed = new InputSeries(interval) { Scrapes = scrapes };
        foreach (var (series, runs) in _runs)
        {
            var values = new string?[Scrapes];
            for (var i = 0; i < runs.Count; i++)
            {
                Array.Fill(values, runs[i].Value, runs[i].Start, End(runs, i) - runs[i].Start);
            }
            List<SeriesRun> now = [];
            foreach (var (scrape, value) in change(values).Index())
            {
                if (now.Count == 0 ? value is not null : now[^1].Value != value)
                {
                    now.Add(new SeriesRun(scrape, value));
                }
            }
            if (now.Count > 0)
            {
                changed._runs.Add(series, now);
            }
        }
        return changed;
    }

    private int End(List<SeriesRun> runs, int i) => i + 1 < runs.Count ? runs[i + 1].Start : Scrapes;

    /// <summary>Writes values in promtool's short form. A series that is missing from a scrape gets Prometheus' stale
    /// marker.</summary>
    private void Write(StringBuilder text, List<SeriesRun> runs)
    {
        if (runs.Count > 0 && runs[0].Start > 0)
        {
            text.Append(CultureInfo.InvariantCulture, $"_x{runs[0].Start} ");
        }
        for (var i = 0; i < runs.Count; i++)
        {
            var length = End(runs, i) - runs[i].Start;
            if (runs[i].Value is { } value)
            {
                text.Append(CultureInfo.InvariantCulture, $"{value}+0x{length - 1} ");
                continue;
            }
            text.Append("stale ");
            if (length > 1)
            {
                text.Append(CultureInfo.InvariantCulture, $"_x{length - 1} ");
            }
        }
    }

    /// <summary>Consecutive scrapes in which a series has the same value.</summary>
    /// <param name="Start">The first scrape of the run, which ends where the next run starts.</param>
    /// <param name="Value">Null if the series is absent.</param>
    private readonly record struct SeriesRun(int Start, string? Value);
}
