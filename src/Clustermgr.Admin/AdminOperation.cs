using Clustermgr.Client;
using Clustermgr.Formatting;

namespace Clustermgr.Admin;

/// <summary>Performs a write to a cluster: reads its state, checks the guards, asks for confirmation, sends the request
/// once and verifies the effect.</summary>
/// <param name="origin">The source of the cluster's addresses, which is shown to the user.</param>
/// <param name="probe">The key of the task switch whose linearizable read verifies the quorum.</param>
/// <param name="needsList">True if the guards need the leader's peer list.</param>
/// <param name="call">Builds the full command line for a subcommand on the same cluster.</param>
public sealed class AdminOperation(
    AdminSession session,
    WriteOptions options,
    string origin,
    string probe,
    bool needsList,
    Func<string, string> call
)
{
    /// <summary>The lines shown to the user so far. Confirmation, --yes and --force apply only to those
    /// lines.</summary>
    private readonly HashSet<string> _shown = new(StringComparer.Ordinal);

    private bool _sent;

    /// <summary>True if the cluster already had the requested state, so that nothing was sent.</summary>
    public bool WasNoOp { get; private set; }

    public async Task<int> RunAsync(ClusterView view, Planner planner, CancellationToken ct)
    {
        try
        {
            // The user may take a long time to confirm, so read and check the cluster again after each confirmation.
            while (true)
            {
                var (plan, exit) = await PlanAsync(view, planner, ct);
                if (plan is null || view.GetWriteTarget() is not { } target)
                {
                    return exit;
                }
                var seen = _shown.Count;
                if (Announce(plan, target) is { } exitCode)
                {
                    return exitCode;
                }
                if (_shown.Count == seen)
                {
                    return await SendAsync(view, plan, target, ct);
                }
                if (await ConfirmAsync(again: seen > 0, plan, ct) is { } refusal)
                {
                    return Refuse(refusal);
                }
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            return Refuse("stopped; nothing was sent");
        }
        catch (Exception e) when (_sent)
        {
            // The write was sent, so do not let the exception produce an exit code that means "nothing was sent".
            session.WriteError(
                $"the write was sent, then an internal error occurred; please report it: {e.GetType().Name}: {e.Message}"
            );
            return AdminResult.Unseen;
        }
    }

    /// <summary>Prints the parts of the plan not yet shown. Returns an exit code to stop, or null to proceed.</summary>
    private int? Announce(Plan plan, ClientOptions target)
    {
        foreach (var fact in plan.Facts)
        {
            Show(fact, WriteLine);
        }
        if (plan.Subject.Length > 0)
        {
            Show(plan.Subject, WriteLine, nameof(plan.Subject));
        }
        if (plan.NoOpReason is { } already && (!options.Force || plan.Writes.IsEmpty))
        {
            WasNoOp = true;
            WriteLine($"nothing to send: {already}");
            return AdminResult.Done;
        }
        foreach (var warning in plan.Guards.Warnings)
        {
            Show($"warning: {warning}", session.WriteError);
        }
        if (ReportObjections(plan.Guards))
        {
            return AdminResult.Refused;
        }
        Show($"addresses from {origin}", WriteLine);
        Show(plan.Writes.Length == 1 ? "to be sent, once:" : "to be sent, each once:", WriteLine);
        foreach (var write in plan.Writes)
        {
            Show($"  POST {target.At(write.Path)}", WriteLine);
            Show($"  {write.Body}", WriteLine);
        }
        if (options.DryRun)
        {
            WriteLine("not sent: --dry-run");
            return AdminResult.Done;
        }
        return null;
    }

    /// <param name="key">Identifies the line when its text varies; default: the text itself.</param>
    private void Show(string line, Action<string> write, string? key = null)
    {
        if (_shown.Add(key ?? line))
        {
            write(line);
        }
    }

    private async Task<(Plan?, int Exit)> PlanAsync(ClusterView view, Planner planner, CancellationToken ct)
    {
        await view.RefreshAsync(ct);
        if (view.UnreachableReason is { } reason)
        {
            return (null, session.Fail(reason));
        }
        var read = await view.ReadSwitchAsync(probe, ct);
        var objection = QuorumGuard.Check(read) ?? FindObjection();
        if (objection is null)
        {
            var plan = await planner(view, read.Value!, ct);
            // Check again, because the planner may have polled the cluster again.
            objection = FindObjection();
            if (objection is null)
            {
                return (plan, AdminResult.Done);
            }
        }
        session.WriteError($"refused: {objection.Text}");
        var lost = read.Outcome is Outcome.Ok or Outcome.NoLeader or Outcome.ReadIndex or Outcome.Timeout;
        return (null, lost ? AdminResult.Refused : AdminResult.Undetermined);

        Objection? FindObjection() =>
            view.WriteRefusal is { } refusal ? new Objection(refusal)
            : needsList ? QuorumGuard.CheckPeerList(view)
            : null;
    }

    /// <summary>Returns whether an objection blocks the write despite --force, and if so prints the
    /// objections.</summary>
    public bool ReportRefusal(GuardResult guards) => GetUnforcedObjections(guards).Any() && ReportObjections(guards);

    private bool ReportObjections(GuardResult guards)
    {
        var blocking = GetUnforcedObjections(guards).ToList();
        foreach (var objection in guards.Objections.Except(blocking))
        {
            Show($"forced: {objection.Text}", session.WriteError, objection.Key);
        }
        foreach (var objection in blocking)
        {
            session.WriteError($"refused: {objection.Text}{(objection.Forcible ? "; --force sends it" : "")}");
        }
        return blocking.Count > 0;
    }

    private IEnumerable<Objection> GetUnforcedObjections(GuardResult guards) =>
        guards.Objections.Where(objection => !(objection.Forcible && options.Force));

    /// <summary>Returns null if the user confirms the write, otherwise the reason for not sending it.</summary>
    /// <param name="again">True if the cluster has changed since the user last confirmed.</param>
    private async Task<string?> ConfirmAsync(bool again, Plan plan, CancellationToken ct)
    {
        if (options.Yes)
        {
            return again
                ? $"not sent: the cluster has just changed; check before sending it again: {call(plan.FollowUpCommand)}"
                : null;
        }
        if (session.Ask is not { } ask)
        {
            return "not sent: no terminal to confirm on; --yes sends it";
        }
        var question = again ? "the cluster has changed; send it anyway? [y/N] " : "send it? [y/N] ";
        var answer = (await ask(question, ct))?.Trim().ToLowerInvariant();
        return answer is "y" or "yes" ? null : "not sent";
    }

    private async Task<int> SendAsync(ClusterView view, Plan plan, ClientOptions target, CancellationToken ct)
    {
        var accepted = true;
        foreach (var (done, write) in plan.Writes.Index())
        {
            using var transport = session.CreateWriteTransport(view.Cluster);
            _sent = true;
            var answer = await new ClustermgrAdmin(transport, target, session.Time).SendAsync(write, ct);
            var which = plan.Writes.Length == 1 ? "" : $" {write.Body}";
            if (answer.Outcome == WriteOutcome.Accepted)
            {
                WriteLine($"sent{which}: 200");
                continue;
            }
            var what = answer.Outcome switch
            {
                WriteOutcome.Refused => "the server refused it",
                WriteOutcome.NotSent => "not sent",
                _ => "unknown whether it took effect",
            };
            if (done == 0 && answer.Outcome != WriteOutcome.Unknown)
            {
                return Refuse($"{what}, and nothing has changed: {answer.Sentence}");
            }
            session.WriteError($"{what}{(which.Length > 0 ? $":{which}" : "")}: {answer.Sentence}");
            if (plan.Writes.Length - done - 1 is > 0 and var left)
            {
                session.WriteError($"not sent: the other {Pluralizer.Count(left, "request")}");
            }
            accepted = false;
            break;
        }
        var observed = await ChangeWatcher.WaitForChangeAsync(
            stop => plan.Verify(view, stop),
            options.Wait,
            session.Time,
            ct
        );
        if (observed.Reached)
        {
            WriteLine($"done: {observed.Sentence}");
            if (plan.NextStep.Length > 0)
            {
                WriteLine(plan.NextStep);
            }
            return AdminResult.Done;
        }
        var limit = ct.IsCancellationRequested
            ? "before it was stopped"
            : $"within {DurationText.Format(options.Wait)}";
        session.WriteError($"not seen {limit}: {observed.Sentence}");
        session.WriteError(
            $"{(accepted ? "look again" : "check before sending it again")}: {call(plan.FollowUpCommand)}"
        );
        return AdminResult.Unseen;
    }

    private int Refuse(string why)
    {
        session.WriteError(why);
        return AdminResult.Refused;
    }

    private void WriteLine(string line)
    {
        try
        {
            session.WriteLine(line);
        }
        catch (IOException) when (_sent)
        {
            // After a write, a closed stdout must not hide the result or change the exit code.
            session.WriteError(line);
        }
    }
}
