using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Consistency.Invariants;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>
/// Splits a sorted set history by member, treating each score as a register, or as a counter if it is only incremented.
/// A read becomes one read per member. If the set is linearizable, so is every member.
/// </summary>
/// <param name="observations">Receives the violations found while splitting.</param>
internal sealed class MemberHistory(MemberNames names, Observations observations)
{
    private readonly Dictionary<int, (Operation Invocation, List<(int Process, MemberCall Call)> Calls)> _open = [];
    private readonly Dictionary<(string? Set, string Member), PossibleScores> _scores = [];
    private int _processes;

    /// <summary>The calls on members whose scores are set or removed.</summary>
    public CallTable Registers { get; } = new();

    /// <summary>The calls on members whose scores are incremented.</summary>
    public CallTable Counters { get; } = new();

    /// <exception cref="MalformedHistoryException">The events so far do not form a valid history.</exception>
    public void Add(Operation operation)
    {
        if (operation.Type == OperationType.Invoke)
            Invoke(operation);
        else
            Complete(operation);
    }

    private void Invoke(Operation operation)
    {
        var calls = CallsOf(operation).Select(call => (Process: _processes++, Call: call)).ToList();
        if (!_open.TryAdd(operation.Process, (operation, calls)))
            throw new MalformedHistoryException(operation.Index,
                $"process {operation.Process} invokes an operation before its previous one has completed");
        var range = ScoreRange.Of(operation.Value);
        foreach (var (process, call) in calls)
        {
            Record(operation, OperationType.Invoke, process, call, call.Score);
            ScoresOf(operation, call).Invoke(process, call, range);
        }
    }

    private PossibleScores ScoresOf(Operation invocation, MemberCall call) =>
        CollectionsMarshal.GetValueRefOrAddDefault(_scores, (invocation.Key, call.Member), out _) ??= new PossibleScores();

    private IEnumerable<MemberCall> CallsOf(Operation invocation)
    {
        var value = invocation.Value;
        switch (invocation.Function)
        {
            case FunctionName.Add when value.Count == 2:
                return [new MemberCall(value[0].ToString(), FunctionName.Write, value[1])];
            case FunctionName.Remove:
                return [new MemberCall(value.ToString(), FunctionName.Write, OperationValue.Nil)];
            case FunctionName.Incr:
                return [new MemberCall(value.ToString(), FunctionName.Incr, OperationValue.Nil)];
            case FunctionName.Read:
                return names.Of(invocation.Key ?? "").Select(member => new MemberCall(member, FunctionName.Read, OperationValue.Nil));
            default:
                observations.Unprovable(
                    invocation.Key,
                    HistoryKinds.NotInModel,
                    $"the sorted set model does not support the operation {invocation.Function} "
                        + $"{CallText.OfValue(value)}.");
                return [];
        }
    }

    private void Complete(Operation operation)
    {
        if (!_open.Remove(operation.Process, out var open))
            throw new MalformedHistoryException(operation.Index, $"process {operation.Process} completes an operation that it did not invoke");
        if (open.Invocation.Function != operation.Function)
            throw new MalformedHistoryException(operation.Index, $"process {operation.Process} invoked {open.Invocation.Function} and completes {operation.Function}");
        var shown = operation is { Type: OperationType.Ok, Function: FunctionName.Read } ? Show(operation, open.Invocation) : null;
        foreach (var (process, call) in open.Calls)
        {
            if (operation.Type != OperationType.Ok)
                Record(operation, operation.Type, process, call, call.Score);
            else if (call.Function is FunctionName.Incr)
                Record(operation, OperationType.Ok, process, call, operation.Value.Count == 2 ? operation.Value[1] : OperationValue.Nil);
            else if (shown is null)
                Record(operation, OperationType.Ok, process, call, call.Score);
            else if (shown.Has(call.Member) || open.Invocation.Value.IsNil)
                Record(operation, OperationType.Ok, process, call, shown[call.Member]);
            else
                LeftOut(open.Invocation, operation, process, call);
            ScoresOf(open.Invocation, call).Complete(process, call, operation.Type);
        }
    }

    /// <summary>
    /// Records a sorted set member that a range read omitted as having an unknown score. Reports a violation if the
    /// score was in range throughout the read.
    /// </summary>
    private void LeftOut(Operation invocation, Operation completion, int process, MemberCall call)
    {
        Record(completion, OperationType.Info, process, call, OperationValue.Nil);
        if (!ScoresOf(invocation, call).IsOwedTo(process))
            return;
        var read = CallOf(invocation, completion);
        observations.Violation(HistoryKinds.LeftOut,
            $"{CallText.Of(read)} omits {call.Member}, whose score was in the range {invocation.Value.Text} during the "
                + "whole read.", read);
    }

    private ShownMembers Show(Operation read, Operation invocation)
    {
        observations.Reads++;
        var shown = new ShownMembers(read.Value, invocation.Value);
        var call = CallOf(invocation, read);
        if (shown.Fault is { } fault)
            observations.Violation(HistoryKinds.WrongOrder,
                $"{CallText.Of(call)} is not a valid result for a sorted set: {fault}.", call);
        if (shown.Members.FirstOrDefault(member => !names.Of(read.Key ?? "").Contains(member)) is { } phantom)
            observations.Violation(HistoryKinds.GarbageRead,
                $"{CallText.Of(call)} saw {phantom}, which no operation could have added.", call);
        return shown;
    }

    private static Call CallOf(Operation invocation, Operation completion) => new()
    {
        Function = completion.Function,
        Key = completion.Key,
        Value = completion.Value,
        Process = completion.Process,
        Node = completion.Node,
        Outcome = completion.Type,
        Start = 0,
        End = Call.Never,
        InvokeIndex = invocation.Index,
        CompleteIndex = completion.Index,
        InvokeTime = invocation.Time,
        CompleteTime = completion.Time,
    };

    private void Record(Operation cause, OperationType type, int process, MemberCall call, OperationValue score) =>
        (names.IsCounter(cause.Key ?? "", call.Member) ? Counters : Registers).Add(
            cause with
            {
                Type = type,
                Process = process,
                Function = call.Function,
                Key = $"{cause.Key}.{call.Member}",
                Value = score,
            });
}
