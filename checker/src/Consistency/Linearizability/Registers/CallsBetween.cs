using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Registers;

/// <summary>
/// Determines which values a register can reach through the calls that may take effect between two given calls.
/// </summary>
internal sealed class CallsBetween
{
    private readonly PartitionCall[] _calls;
    private readonly int[] _firstOpen;
    private readonly List<int> _optional = [];
    private readonly List<CasPair> _changes = [];
    private readonly HashSet<OperationValue> _reached = [];

    public CallsBetween(ReadOnlySpan<PartitionCall> calls)
    {
        _calls = calls.ToArray();
        _firstOpen = new int[calls.Length];
        var kinds = new HashSet<(FunctionCode, OperationValue)>();
        var open = new PriorityQueue<int, int>();
        for (var call = 0; call < calls.Length; call++)
        {
            // Indeterminate calls never end, so the first with each function and value represents the rest.
            if (!calls[call].IsOk && kinds.Add((calls[call].Function, calls[call].Value)))
                _optional.Add(call);
            if (calls[call].IsOk)
                open.Enqueue(call, call);
            while (open.TryPeek(out var first, out _) && calls[first].End < calls[call].Start)
                open.Dequeue();
            _firstOpen[call] = open.TryPeek(out var still, out _) ? still : call;
        }
    }

    /// <summary>The number of calls examined so far, used to bound the cost.</summary>
    public long Examined { get; private set; }

    /// <summary>Checks whether the register can have changed from one value to another between two calls.</summary>
    /// <param name="from">The value that the first one left or saw.</param>
    /// <param name="to">The value that the second one saw.</param>
    /// <param name="first">-1 for the initial state.</param>
    public bool CanTransition(OperationValue from, OperationValue to, int first, int second)
    {
        if (from == to)
            return true;
        _changes.Clear();
        _reached.Clear();
        _reached.Add(from);
        foreach (var call in _optional)
        {
            if (_calls[call].Start < _calls[second].End && RecordEffect(call, to))
                return true;
        }

        for (var call = first < 0 ? 0 : _firstOpen[first]; call < _calls.Length && _calls[call].Start < _calls[second].End; call++)
        {
            if (call != first && call != second && _calls[call].IsOk && (first < 0 || _calls[call].End > _calls[first].Start) && RecordEffect(call, to))
                return true;
        }

        return Reaches(to);
    }

    /// <summary>Records a call's possible effect. Returns true if it is a plain write of the wanted value.</summary>
    private bool RecordEffect(int call, OperationValue wanted)
    {
        Examined++;
        ref readonly var taken = ref _calls[call];
        if (taken.Function == FunctionCode.Write)
        {
            _reached.Add(taken.Value);
            return taken.Value == wanted;
        }

        if (taken.Function == FunctionCode.Cas)
            _changes.Add(CasPair.Of(taken.Value));
        return false;
    }

    private bool Reaches(OperationValue wanted)
    {
        if (!_changes.Exists(change => change.New == wanted))
            return false;
        var before = 0;
        while (_reached.Count > before)
        {
            before = _reached.Count;
            foreach (var change in _changes)
            {
                if (_reached.Contains(change.Old))
                    _reached.Add(change.New);
            }

            Examined += _changes.Count;
        }

        return _reached.Contains(wanted);
    }
}
