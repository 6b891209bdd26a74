namespace ClustermgrSimulator;

/// <summary>A simulated clustermgr cluster with fault injection. It uses only the given TimeProvider, and is
/// deterministic: the same seed, changes and requests give the same responses. Thread-safe.</summary>
public sealed class SimulatedCluster : IDisposable
{
    private const ulong LatencyStream = 10;

    private readonly Lock _gate = new();

    private readonly Router _router;
    private readonly List<PendingRequest> _open = [];
    private readonly List<Action> _callbacks = [];
    private readonly ITimer _timer;
    private HashSet<ulong> _listening = [];
    private readonly Dictionary<ulong, (bool Drops, bool Refuses)> _ports = [];
    private int _writesReceived;
    private bool _disposed;

    public SimulatedCluster(SimulatorOptions options, TimeProvider clock)
    {
        Options = options;
        Clock = clock;
        StartedAt = clock.GetUtcNow();
        State = new SimulationState(options, StartedAt);
        Latency = State.CreateRandom(LatencyStream);
        _router = new Router(State);
        _timer = clock.CreateTimer(_ => Update(() => { }), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        Update(() => { });
    }

    /// <summary>Raised, outside the lock, when a member or service starts or stops listening.</summary>
    public event Action<SimulatedCluster, ulong, bool>? ListeningChanged;

    public SimulatorOptions Options { get; }

    /// <summary>When the simulation started. Scenario times count from here.</summary>
    public DateTimeOffset StartedAt { get; }

    /// <summary>The number of POST requests that the members have received, including failed ones.</summary>
    public int WritesReceived => Update(() => _writesReceived);

    public TimeSpan Age => Clock.GetUtcNow() - StartedAt;

    /// <summary>All members in the order in which they were added, including removed members whose id was not
    /// reused.</summary>
    public IReadOnlyList<MemberStatus> Members =>
        Update(() =>
            State.Raft.Members.ConvertAll(m => new MemberStatus(
                m.Id,
                m.HttpHost,
                m.RaftHost,
                m.Listening,
                m.Listed,
                m.Learner,
                m.Process == Process.Stopped
            ))
        );

    /// <summary>The node id of the leader that has a quorum; null if there is none.</summary>
    public ulong? Leader => Update(() => State.Raft.ServingLeader?.Id);

    /// <summary>The node ids of the running voters other than the leader.</summary>
    public IReadOnlyList<ulong> Followers =>
        Update(() =>
        {
            var leader = State.Raft.ServingLeader;
            return State.Raft.Voters.Where(m => m.Alive && m != leader).Select(m => m.Id).ToList();
        });

    public IReadOnlyList<uint> DiskIds => Update(() => State.Inventory.Disks.ConvertAll(d => d.Id));

    /// <summary>The URLs of all blobnodes.</summary>
    public IReadOnlyList<string> Blobnodes => Update(() => State.Inventory.Blobnodes.ConvertAll(b => b.Url));

    /// <summary>Returns the URLs of the blobnodes in one IDC.</summary>
    public IReadOnlyList<string> GetBlobnodes(string idc) =>
        Update(() => State.Inventory.Blobnodes.FindAll(b => b.Idc == idc).ConvertAll(b => b.Url));

    /// <summary>The mutable cluster state. Access it only inside <see cref="Update"/>, which holds the lock.</summary>
    internal SimulationState State { get; }

    internal RandomSource Latency { get; }

    internal TimeProvider Clock { get; }

    /// <summary>Handles a request as the member would: at once, after a simulated delay, or never (until
    /// cancelled).</summary>
    /// <param name="member">A node id or a service id.</param>
    /// <param name="token">The BLOB-STORE-AUTH-TOKEN header, if present.</param>
    public async Task<SimulatedAnswer> AnswerAsync(
        ulong member,
        string method,
        string pathAndQuery,
        string? token,
        ReadOnlyMemory<byte> body,
        CancellationToken ct
    )
    {
        ct.ThrowIfCancellationRequested();
        var request = new SimulatedRequest(method, pathAndQuery, token, body);
        if (ServiceActions.IsService(member))
        {
            return await this.AnswerServiceAsync(member, request, ct);
        }
        var pending = Update(() =>
        {
            if (State.Raft.Find(member) is not { Listening: true } receiver)
            {
                return null;
            }
            var latency = Latency.NextDelay(Options.Timings.Latency) + receiver.Faults.Delay;
            var arrived = new PendingRequest(receiver, request, State.Now, latency);
            _open.Add(arrived);
            _writesReceived += method == "POST" ? 1 : 0;
            return arrived;
        });
        if (pending is null)
        {
            if (HasVanished(member))
            {
                await Task.Delay(Timeout.InfiniteTimeSpan, ct);
            }
            return SimulatedAnswer.Refused;
        }
        using var cancelled = ct.UnsafeRegister((_, token) => Forget(pending, token), null);
        return await pending.Answer.Task;
    }

    internal bool Listens(ulong member) =>
        ServiceActions.IsService(member) || Update(() => State.Raft.Find(member) is { Listening: true });

    /// <summary>Whether packets to the member or service are dropped, so that connections time out.</summary>
    internal bool HasVanished(ulong member) =>
        Update(() =>
            ServiceActions.IsService(member)
                ? State.Drops(State.GetService(member))
                : State.Raft.Find(member) is { Vanished: true }
        );

    /// <summary>Schedules an action at a time relative to <see cref="StartedAt"/>.</summary>
    public void Schedule(TimeSpan afterStart, Action<SimulatedCluster> action) =>
        Update(() =>
        {
            var wait = StartedAt + afterStart - State.Now;
            // Queue the action as a callback, because external code must run outside the lock.
            return State.Clock.Schedule(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, () =>
                _callbacks.Add(() => action(this))
            );
        });

    public void Dispose()
    {
        lock (_gate)
        {
            _disposed = true;
        }
        _timer.Dispose();
    }

    private void Forget(PendingRequest pending, CancellationToken ct)
    {
        lock (_gate)
        {
            pending.Retry?.Dispose();
            _open.Remove(pending);
        }
        pending.Answer.TrySetCanceled(ct);
    }

    /// <summary>Under the lock, advances the simulation to the current time, runs the action, and responds to pending
    /// requests. Then runs the queued callbacks outside the lock.</summary>
    internal T Update<T>(Func<T> action)
    {
        T result;
        Action[] after;
        lock (_gate)
        {
            var now = Clock.GetUtcNow();
            while (State.Clock.Step(now))
            {
                AnswerOpen();
            }
            if (now > State.Now)
            {
                State.Clock.Advance(now - State.Now);
            }
            State.Raft.AdvanceLog();
            result = action();
            AnswerOpen();
            NotifyListening();
            after = [.. _callbacks];
            _callbacks.Clear();
            if (!_disposed && State.Clock.NextDue - Clock.GetUtcNow() is { } wait)
            {
                _timer.Change(wait > TimeSpan.Zero ? wait : TimeSpan.Zero, Timeout.InfiniteTimeSpan);
            }
        }
        foreach (var callback in after)
        {
            callback();
        }
        return result;
    }

    internal void Update(Action action) =>
        Update(() =>
        {
            action();
            return 0;
        });

    private void AnswerOpen()
    {
        State.TrackQuorum();
        foreach (var pending in _open.ToList())
        {
            pending.Retry?.Dispose();
            var answer =
                pending.Member.Listening ? _router.TryAnswer(pending)
                : pending.Member.Vanished ? null
                : SimulatedAnswer.Reset;
            if (answer is not null)
            {
                _open.Remove(pending);
                _callbacks.Add(() => pending.Answer.TrySetResult(answer));
            }
        }
    }

    /// <summary>Queues <see cref="ListeningChanged"/> for each service whose port state changed. Requires the
    /// lock.</summary>
    internal void NotifyServices()
    {
        foreach (var (index, service) in State.Services.Index())
        {
            var (id, port) = (ServiceActions.GetId(index), (State.Drops(service), State.Refuses(service)));
            if (_ports.GetValueOrDefault(id) != port)
            {
                _ports[id] = port;
                _callbacks.Add(() => ListeningChanged?.Invoke(this, id, port == default));
            }
        }
    }

    private void NotifyListening()
    {
        var now = State.Raft.Members.Where(m => m.Listening).Select(m => m.Id).ToHashSet();
        _listening.SymmetricExceptWith(now);
        foreach (var id in _listening)
        {
            _callbacks.Add(() => ListeningChanged?.Invoke(this, id, now.Contains(id)));
        }
        _listening = now;
    }
}

/// <summary>The externally visible state of a simulated member.</summary>
/// <param name="Listed">False once the member is removed from the raft configuration.</param>
/// <param name="Stopped">True if no process runs. A starting member is neither stopped nor listening.</param>
public sealed record MemberStatus(
    ulong Id,
    string HttpHost,
    string RaftHost,
    bool Listening,
    bool Listed,
    bool Learner,
    bool Stopped
);
