using Clustermgr.Timing;

namespace ClustermgrExporter.History;

/// <summary>Logs the state changes of one cluster. A flapping subject, such as a member or a disk, is throttled: after
/// <see cref="BurstSize"/> changes it is logged once per <see cref="WindowLength"/>, until it has been stable for a
/// whole window.</summary>
internal sealed class ThrottledLog(ILogger log, string cluster, SteadyClock clock)
{
    /// <summary>Changes of one subject that are logged before throttling begins: three outages and
    /// recoveries.</summary>
    public const int BurstSize = 6;

    private static readonly TimeSpan WindowLength = TimeSpan.FromMinutes(10);

    private readonly ILogger _log = log.ForContext("cluster", cluster);
    private readonly Dictionary<(string Kind, string Subject, string Part), SubjectWindow> _windows = [];
    private readonly HashSet<string> _failedFamilies = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();

    public void LogChange(ClusterChange change)
    {
        lock (_lock)
        {
            var now = clock.Now;
            var key = (change.Kind, change.Subject, change.Part);
            var window = _windows.GetValueOrDefault(key);
            if (window is null || (window.Suppressed is null && now - window.Start >= WindowLength))
            {
                _windows[key] = window = new SubjectWindow(now);
            }
            if (++window.Changes < BurstSize)
            {
                Write(change, "");
            }
            else if (window.Changes == BurstSize)
            {
                Write(
                    change,
                    $"; it changed {BurstSize} times within ten minutes; further changes are logged once in ten minutes"
                );
            }
            else
            {
                window.Suppressed = change;
            }
        }
    }

    /// <summary>Logs the throttled changes whose window has ended. Called after every poll.</summary>
    /// <param name="isFinal">True at shutdown, to log the final state of every throttled subject.</param>
    public void LogSuppressed(bool isFinal = false)
    {
        lock (_lock)
        {
            var now = clock.Now;
            foreach (var (subject, window) in _windows)
            {
                if (!isFinal && now - window.Start < WindowLength)
                {
                    continue;
                }
                if (window.Suppressed is null)
                {
                    _windows.Remove(subject);
                    continue;
                }
                Write(window.Suppressed, $"; the last of {window.Changes - window.Logged} changes within ten minutes");
                window.Start = now;
                window.Logged = window.Changes;
                window.Suppressed = null;
            }
        }
    }

    /// <summary>Logs a rendering exception once per metric family, so that it is not repeated on every
    /// scrape.</summary>
    public void LogFault(string family, Exception fault)
    {
        lock (_lock)
        {
            if (!_failedFamilies.Add(family))
            {
                return;
            }
        }
        _log.Error(
            fault,
            "{Family:l} is missing in /metrics, because of a bug in this program while it wrote the series; please report it",
            family
        );
    }

    private void Write(ClusterChange change, string suffix)
    {
        var line = change.Subject.Length > 0 ? _log.ForContext(change.Kind, change.Subject) : _log;
        var level = change.Bad ? LogEventLevel.Warning : LogEventLevel.Information;
        line.Write(level, "{Sentence:l}{More:l}", change.Sentence, suffix);
    }

    private sealed class SubjectWindow(DateTimeOffset began)
    {
        public DateTimeOffset Start { get; set; } = began;

        public int Changes { get; set; }

        /// <summary>The number of changes that earlier log lines have already accounted for.</summary>
        public int Logged { get; set; } = BurstSize;

        /// <summary>The newest change that throttling has suppressed; null if there is none.</summary>
        public ClusterChange? Suppressed { get; set; }
    }
}
