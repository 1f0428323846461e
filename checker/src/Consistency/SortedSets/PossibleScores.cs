using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>
/// The scores that one member can have as a history goes on, by the times of its changes alone. A read of a range must show the member if all of them are in that range
/// from its invocation to its completion. Calls are known by numbers that grow with each invocation.
/// </summary>
internal sealed class PossibleScores
{
    private const int Absent = -1;

    /// <summary>The writes that can be the last, each with the newest call at its acknowledgement. At first the member is absent.</summary>
    private readonly Dictionary<int, (long? Score, int EndedAfter)> _writes = new() { [Absent] = (null, Absent) };

    /// <summary>The scores of writes without an answer, which may take effect at any time. Null, for a removal, is the least.</summary>
    private readonly SortedSet<long?> _unanswered = [];

    /// <summary>The open reads whose range has had the member all the while.</summary>
    private readonly Dictionary<int, ScoreRange> _owed = [];
    private int _newest;
    private long _fewestIncrements;
    private long _mostIncrements;
    private bool _isWritten;

    /// <param name="number">The call's.</param>
    /// <param name="call">What it does to the member.</param>
    /// <param name="range">What it asks for, if it reads a range.</param>
    public void Invoke(int number, MemberCall call, ScoreRange? range)
    {
        _newest = number;
        if (call.Function is FunctionName.Write)
            (_writes[number], _isWritten) = ((call.Score.Integer, int.MaxValue), true);
        else if (call.Function is FunctionName.Incr)
            _mostIncrements++;
        else if (range is not null)
            _owed[number] = range.Value;
        foreach (var read in _owed.Where(read => !AreAllIn(read.Value)))
            _owed.Remove(read.Key);
    }

    /// <summary>Whether an open read must show the member.</summary>
    public bool IsOwedTo(int number) => _owed.ContainsKey(number);

    public void Complete(int number, MemberCall call, OperationType outcome)
    {
        _owed.Remove(number);
        switch (call.Function, outcome)
        {
            case (FunctionName.Incr, OperationType.Ok):
                _fewestIncrements++;
                break;
            case (FunctionName.Incr, OperationType.Fail):
                _mostIncrements--;
                break;
            case (FunctionName.Write, OperationType.Fail):
                _writes.Remove(number);
                break;
            case (FunctionName.Write, OperationType.Info):
                _writes.Remove(number);
                _unanswered.Add(call.Score.Integer);
                break;
            case (FunctionName.Write, OperationType.Ok):
                _writes[number] = (call.Score.Integer, _newest);
                foreach (var replaced in _writes.Where(write => write.Value.EndedAfter < number))
                    _writes.Remove(replaced.Key);
                break;
        }
    }

    /// <summary>Of a member that is both set and incremented nothing is known.</summary>
    private bool AreAllIn(ScoreRange range) => _isWritten
        ? _mostIncrements == 0 && _writes.Values.All(write => range.Contains(write.Score)) && (_unanswered.Count == 0 || (range.Contains(_unanswered.Min) && range.Contains(_unanswered.Max)))
        : _fewestIncrements > 0 && range.Contains(_fewestIncrements) && range.Contains(_mostIncrements);
}
