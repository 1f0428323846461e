using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>The operations with which a known-issue rule edits the history to match the Raft log.</summary>
internal sealed class Corrections(LoggedWrites log, IHistoryEdits history, Action<string> decline)
{
    public HashSet<Attempt> Changed { get; } = new(ReferenceEqualityComparer.Instance);

    public IHistoryEdits History => history;

    public LoggedWrites Log => log;

    public LogReplay Replay => log.Replay;

    /// <summary>
    /// The bank workload's corrections. Shared by all rules, because each read must reflect all balance errors.
    /// </summary>
    public required BankCorrections Bank { get; init; }

    /// <summary>Records why the known issue does not explain a finding.</summary>
    public void Decline(string reason) => decline(reason);

    /// <summary>
    /// Checks whether the nodes' stored rows match the result of replaying these requests, and records the reason if
    /// not.
    /// </summary>
    public bool Confirm(params IEnumerable<LoggedRequest> requests)
    {
        foreach (var request in requests)
        {
            if (Replay.GroupOf(request).IsConfirmed(request, out var reason))
                continue;
            Decline(reason);
            return false;
        }

        return true;
    }

    /// <summary>Returns an operation's completion event, including corrections.</summary>
    public Operation ResultOf(Attempt attempt) => History[attempt.Completion.Index];

    /// <summary>
    /// Returns the operations on a row's key that still count as acknowledged after the corrections so far.
    /// </summary>
    public IEnumerable<Attempt> AcknowledgedOn(Mutation row) => Log.OperationsOn(row)
        .Where(attempt => attempt.IsOk && !History.Weakened.Contains(attempt.Completion.Index));

    public void Count(Attempt attempt) => Changed.Add(attempt);

    /// <summary>Marks an acknowledged operation as failed, so that any read of its value is a violation.</summary>
    public void Fail(Attempt attempt) => SetOutcome(attempt, OperationType.Fail);

    /// <summary>Changes an acknowledged operation's outcome to <c>info</c>.</summary>
    public void MakeIndeterminate(Attempt attempt) => SetOutcome(attempt, OperationType.Info);

    /// <summary>Removes an operation from the history, unless it returned a value that no client sent.</summary>
    public void Remove(Attempt attempt)
    {
        if (Log.HasUnsent(attempt.Completion.Value))
            return;
        History.Remove(attempt);
        Count(attempt);
    }

    public void SetResult(Attempt attempt, OperationValue value)
    {
        if (value == ResultOf(attempt).Value)
            return;
        History.Replace(ResultOf(attempt) with { Value = value });
        Count(attempt);
    }

    public void RemoveArgument(Attempt attempt, string argument)
    {
        foreach (var part in new[] { History[attempt.Invocation.Index], ResultOf(attempt) })
        {
            if (part.Value.Items is { } items)
                History.Replace(
                    part with { Value = OperationValue.Of([.. items.Remove(OperationValue.Of(argument))]) });
        }
    }

    /// <summary>Changes what the read steps of a transaction returned, given the key and the value of each.</summary>
    public void ChangeReads(Attempt attempt, Func<string?, OperationValue, OperationValue> change)
    {
        if (ResultOf(attempt) is not { Function: FunctionName.Txn, Type: OperationType.Ok, Value.Items: { } steps })
            return;
        SetResult(attempt, OperationValue.Of([.. steps.Select(step => step.Count == 3 && ReadingCalls.IsRead(step)
            ? OperationValue.Of(step[0], step[1], change(step[1].Text, step[2]))
            : step)]));
    }

    /// <summary>
    /// Removes the matching micro-operations from a transaction's invocation and completion, keeping the rest.
    /// </summary>
    public void RemoveSteps(Attempt attempt, Func<OperationValue, bool> isRemoved)
    {
        var (invocation, result) = (History[attempt.Invocation.Index], ResultOf(attempt));
        var steps = result.Value.Count == invocation.Value.Count ? result.Value : invocation.Value;
        var kept = Enumerable.Range(0, Math.Max(0, steps.Count))
            .Where(at => steps[at].Count != 3 || !isRemoved(steps[at]) || Log.HasUnsent(steps[at])).ToList();
        if (kept.Count == 0)
        {
            Remove(attempt);
        }
        else if (kept.Count < steps.Count)
        {
            History.Replace(
                invocation with { Value = OperationValue.Of([.. kept.Select(at => invocation.Value[at])]) });
            SetResult(attempt, OperationValue.Of([.. kept.Select(at => steps[at])]));
        }
    }

    /// <summary>Adds a successful copy of an operation, with a new value, over the given history interval.</summary>
    public void Add(Attempt like, OperationValue value, HistorySpan span)
    {
        var invocation = like.Invocation with { Index = span.After + 1, Value = value };
        History.Add(
            invocation,
            invocation with { Index = span.Before, Time = History[span.Before].Time, Type = OperationType.Ok });
        Count(like);
    }

    private void SetOutcome(Attempt attempt, OperationType outcome)
    {
        if (ResultOf(attempt).Type != OperationType.Ok)
            return;
        History.Replace(
            ResultOf(attempt) with { Type = outcome, Value = History[attempt.Invocation.Index].Value });
        Count(attempt);
    }
}
