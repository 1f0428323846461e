using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Runs a resumable linearization search on one partition, and converts its result to a verdict and finding.
/// </summary>
internal sealed class PartitionSearch<TState> : IPartitionSearch
    where TState : notnull, IEquatable<TState>
{
    private readonly Partition _partition;
    private readonly IModel<TState> _model;
    private readonly Call? _foreign;
    private readonly OrderSearch<TState>? _search;

    /// <param name="memory">The memory budget across all time slices.</param>
    public PartitionSearch(Partition partition, IModel<TState> model, SearchBudget memory)
    {
        (_partition, _model) = (partition, model);
        var alphabet = new Alphabet(partition, call => model.IsObservation(call));
        foreach (var call in alphabet.Examples)
        {
            if (!model.Accepts(call))
                _foreign = call;
        }

        if (_foreign is null)
            _search = new OrderSearch<TState>(partition, alphabet, model, memory);
    }

    public bool IsOver { get; private set; }

    public PartitionOutcome Continue(SearchBudget turn)
    {
        IsOver = true;
        if (_search is null)
            return new PartitionOutcome(Verdict.Unknown, SearchProcedure<TState>.Name, Foreign(_foreign!.Value));
        var end = _search.Run(turn);
        IsOver = end != SearchEnd.OutOfTime;
        return end switch
        {
            SearchEnd.Found => new PartitionOutcome(Verdict.Valid, SearchProcedure<TState>.Name, Configurations: _search.Configurations),
            SearchEnd.Exhausted => new PartitionOutcome(Verdict.Invalid, SearchProcedure<TState>.Name, NoOrder(_search), _search.Configurations),
            _ => new PartitionOutcome(Verdict.Unknown, SearchProcedure<TState>.Name, GaveUp(_search, end, turn), _search.Configurations) { IsOutOfMemory = end == SearchEnd.OutOfMemory },
        };
    }

    /// <summary>Runs the search and returns the linearization, or null if none was found.</summary>
    public PlacedOrder? FindOrder(SearchBudget turn) =>
        _search?.Run(turn) == SearchEnd.Found ? new PlacedOrder(_search.Placed, CallText.OfState(_search.State)) : null;

    public void Dispose() => _search?.Dispose();

    private Finding Foreign(in Call call) => new(HistoryKinds.NotInModel,
        $"{_partition.Name}: the {_model.Name} model does not support the operation {CallText.Of(call)}.")
    {
        Key = _partition.Key,
        Operations = [call.Index],
    };

    private Finding NoOrder(OrderSearch<TState> search)
    {
        var stuck = _partition.Full(search.Longest.Stuck);
        var message =
            $"{_partition.Name}: not linearizable: no order of the operations explains their results. After "
                + $"{search.Longest.CertainCalls} of {CertainCalls()} completed operations, {CallText.Of(stuck)} "
                + "cannot be linearized before it completed; the value at that point is "
                + $"{CallText.Shorten(CallText.OfState(search.StuckState))}.";
        var mismatch = (_model as IDescribesMismatch<TState>)?.Describe(search.StuckState, stuck);
        if (mismatch is not null)
        {
            message = $"{_partition.Name}: not linearizable: {mismatch.Rule}. The longest valid order has "
                + $"{search.Longest.CertainCalls} of {CertainCalls()} completed operations; after it, #{stuck.Index} "
                + mismatch.Message;
        }

        return new Finding(HistoryKinds.NotLinearizable, message)
        {
            Subject = mismatch?.Rule,
            Key = _partition.Key,
            Node = stuck.Node,
            Operations = Guilty(search.Longest),
            Wrong = mismatch?.Locate(stuck.Index),
        };
    }

    private int CertainCalls()
    {
        var certain = 0;
        foreach (ref readonly var call in _partition.Calls)
            certain += call.IsOk ? 1 : 0;
        return certain;
    }

    /// <summary>
    /// Returns the history indices of the last linearized non-read call and of the call that could not be linearized.
    /// </summary>
    private ImmutableArray<long> Guilty(LongestPrefix longest)
    {
        var stuck = _partition.Full(longest.Stuck).Index;
        for (var i = longest.Calls.Length - 1; i >= 0; i--)
        {
            var call = longest.Calls[i];
            if (!_partition.Calls[call].IsRead)
                return [_partition.Full(call).Index, stuck];
        }

        return [stuck];
    }

    private Finding GaveUp(OrderSearch<TState> search, SearchEnd end, SearchBudget turn)
    {
        var limit = end == SearchEnd.OutOfTime ? LimitText.OfTime(turn.Limits) : LimitText.OfMemory(turn.Limits);
        return new Finding(EvidenceKinds.GaveUp, $"{_partition.Name}: inconclusive: the search reached {limit} after {search.Configurations} configurations.") { Key = _partition.Key };
    }
}
