using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Benchmarks;

/// <summary>
/// A brute-force linearizability checker for one read/write register. It tries every order without memoization, as a
/// baseline for the other procedures.
/// </summary>
internal sealed class EveryOrder
{
    private readonly Call[] _calls;
    private readonly bool[] _placed;

    public EveryOrder(CallTable table)
    {
        _calls = [.. table.Where(call => call.IsOk || (call.Outcome == OperationType.Info && !call.IsRead))];
        _placed = new bool[_calls.Length];
    }

    public long Steps { get; private set; }

    public bool IsLinearizable() => Extend(OperationValue.Nil);

    private bool Extend(OperationValue value)
    {
        var isDone = true;
        for (var next = 0; next < _calls.Length; next++)
        {
            if (_placed[next])
                continue;
            isDone &= !_calls[next].IsOk;
            if (MustWait(next) || (_calls[next].IsRead && _calls[next].Value != value))
                continue;
            Steps++;
            _placed[next] = true;
            if (Extend(_calls[next].IsRead ? value : _calls[next].Value))
                return true;
            _placed[next] = false;
        }

        return isDone;
    }

    /// <summary>Checks whether some call that is not yet linearized completed before this one began.</summary>
    private bool MustWait(int next)
    {
        for (var i = 0; i < _calls.Length; i++)
        {
            if (!_placed[i] && _calls[i].Precedes(_calls[next]))
                return true;
        }

        return false;
    }
}
