using Clustermgr.Timing;

namespace ClustermgrExporter.Polling;

/// <summary>Logs the state changes of one cluster. A flapping subject, such as a member or a disk, is throttled: after
/// <see cref="BurstSize"/> changes it is logged once per <see cref="WindowLength"/>, until it has been stable for a
/// whole window.</summary>
internal sealed class ChangeLog(ILogger log, string cluster, SteadyClock clock)
{
    /// <summary>Changes of one subject that are logged before throttling begins: three outages and
    /// recoveries.</summary>
    public const int BurstSize = 6;

    private static readonly TimeSpan WindowLength = TimeSpan.FromMinutes(10);

    private readonly ILogger _log = log.ForContext("cluster", cluster);
    private readonly Dictionary<(string Kind, string Subject, string Part), SubjectWindow> _windows = [];
    private readonly HashSet<string> _faulty = new(StringComparer.Ordinal);
    private readonly Lock _lock = new();

    public void LogChange(ClusterChange change)
    {
        lock (_lock)
        {
            var now = clock.Now;
            ref var course = ref System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrAddDefault(
                _windows,
                (change.Kind, change.Subject, change.Part),
                out _
            );
            if (course is null || (course.Held is null && now - course.Start >= WindowLength))
            {
                course = new SubjectWindow(now);
            }
            if (++course.Changes < BurstSize)
            {
                Write(change, "");
            }
            else if (course.Changes == BurstSize)
            {
                Write(
                    change,
                    $"; it changed {BurstSize} times within ten minutes; further changes are logged once in ten minutes"
                );
            }
            else
            {
                course.Held = change;
            }
        }
    }

    /// <summary>Logs the throttled changes whose window has ended. Called after every poll.</summary>
    /// <param name="ends">True at shutdown, to flush all throttled changes so that the final state is logged.</param>
    public void LogHeld(bool ends = false)
    {
        lock (_lock)
        {
            if (_windows.Count == 0)
            {
                return;
            }
            var now = clock.Now;
            foreach (var (subject, course) in _windows)
            {
                if (!ends && now - course.Start < WindowLength)
                {
                    continue;
                }
                if (course.Held is null)
                {
                    _windows.Remove(subject);
                    continue;
                }
                Write(course.Held, $"; the last of {course.Changes - course.Logged} changes within ten minutes");
                course.Start = now;
                course.Logged = course.Changes;
                course.Held = null;
            }
        }
    }

    /// <summary>Logs a rendering exception once per metric family, so that it is not repeated on every
    /// scrape.</summary>
    public void LogFault(string family, Exception fault)
    {
        lock (_lock)
        {
            if (!_faulty.Add(family))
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

    private void Write(ClusterChange change, string more)
    {
        var line = change.Subject.Length > 0 ? _log.ForContext(change.Kind, change.Subject) : _log;
        if (change.Bad)
        {
            line.Warning("{Sentence:l}{More:l}", change.Sentence, more);
        }
        else
        {
            line.Information("{Sentence:l}{More:l}", change.Sentence, more);
        }
    }

    /// <summary>The throttling state of one subject, such as a member or a disk.</summary>
    private sealed class SubjectWindow(DateTimeOffset began)
    {
        public DateTimeOffset Start { get; set; } = began;

        public int Changes { get; set; }

        /// <summary>The number of changes that earlier log lines have already accounted for.</summary>
        public int Logged { get; set; } = BurstSize;

        /// <summary>The newest change that throttling has suppressed; null if there is none.</summary>
        public ClusterChange? Held { get; set; }
    }
}
