using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>
/// Tracks the scores that one member can have, from real-time order alone. A range read must return the member if all
/// of them stay in range throughout the read. Calls are numbered in invocation order.
/// </summary>
internal sealed class PossibleScores
{
    private const int Absent = -1;

    /// <summary>
    /// The writes that may determine the member's current score. <c>EndedAfter</c> is the last call invoked before the
    /// write completed. A placeholder represents the initial absence.
    /// </summary>
    private readonly Dictionary<int, (long? Score, int EndedAfter)> _writes = new() { [Absent] = (null, Absent) };

    /// <summary>
    /// The scores of indeterminate writes, which may take effect at any time. Null means a removal and sorts first.
    /// </summary>
    private readonly SortedSet<long?> _unanswered = [];

    /// <summary>The pending range reads whose range has contained the member ever since they began.</summary>
    private readonly Dictionary<int, ScoreRange> _coveringReads = [];
    private int _newest;
    private long _fewestIncrements;
    private long _mostIncrements;
    private bool _isWritten;

    /// <param name="range">The requested range, for a range read.</param>
    public void Invoke(int number, MemberCall call, ScoreRange? range)
    {
        _newest = number;
        if (call.Function is FunctionName.Write)
            (_writes[number], _isWritten) = ((call.Score.Integer, int.MaxValue), true);
        else if (call.Function is FunctionName.Incr)
            _mostIncrements++;
        else if (range is not null)
            _coveringReads[number] = range.Value;
        foreach (var read in _coveringReads.Where(read => !AreAllIn(read.Value)))
            _coveringReads.Remove(read.Key);
    }

    /// <summary>Checks whether a pending range read must return the member.</summary>
    public bool IsOwedTo(int number) => _coveringReads.ContainsKey(number);

    public void Complete(int number, MemberCall call, OperationType outcome)
    {
        _coveringReads.Remove(number);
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

    /// <summary>
    /// Checks whether every possible score is in the range. Returns false for a member that is both set and
    /// incremented.
    /// </summary>
    private bool AreAllIn(ScoreRange range) => _isWritten
        ? _mostIncrements == 0 && _writes.Values.All(write => range.Contains(write.Score)) && (_unanswered.Count == 0 || (range.Contains(_unanswered.Min) && range.Contains(_unanswered.Max)))
        : _fewestIncrements > 0 && range.Contains(_fewestIncrements) && range.Contains(_mostIncrements);
}
