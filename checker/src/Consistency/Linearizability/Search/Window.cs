using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// The candidates for the next linearization step: calls invoked before the earliest completion of any call not yet
/// linearized.
/// </summary>
internal sealed class Window(EventList events, Alphabet alphabet, Partition partition)
{
    /// <summary>The sentinel call index meaning that no candidate has been tried yet.</summary>
    public const int Start = -1;

    private readonly int[] _ends = Ends(partition.Calls);
    private readonly int[] _firstToEnd = new int[alphabet.Count];
    private readonly int[] _seenInScan = new int[alphabet.Count];
    private int _scan;
    private int _end;

    /// <summary>
    /// The pending call that completes first, which must be linearized before any call invoked after that.
    /// </summary>
    public int Stuck { get; private set; } = -1;

    /// <summary>Recomputes the candidates after a search step or a backtrack.</summary>
    public void Scan()
    {
        _scan++;
        var entry = events.First;
        for (; events.IsBeginning(entry); entry = events.Next(entry))
        {
            var kind = alphabet.KindOf(entry);
            if (_seenInScan[kind] != _scan || _ends[entry] < _ends[_firstToEnd[kind]])
                _firstToEnd[kind] = entry;
            _seenInScan[kind] = _scan;
        }

        Stuck = events.IsEnd(entry) ? events.CallOfEnd(entry) : -1;
        _end = Stuck >= 0 ? _ends[Stuck] : Call.Never;
    }

    /// <summary>Returns the next candidate after <c>call</c>, or -1.</summary>
    public int After(int call)
    {
        var entry = call == Start ? events.First : events.Next(call);
        return events.IsBeginning(entry) ? entry : -1;
    }

    /// <summary>Checks whether a candidate completes first among those with the same function and value.</summary>
    public bool GoesFirst(int call) => _firstToEnd[alphabet.KindOf(call)] == call;

    public bool HasKind(int kind) => _seenInScan[kind] == _scan;

    /// <summary>Checks whether an indeterminate call was invoked early enough to be linearized next.</summary>
    public bool Covers(int call) => partition.Calls[call].Start < _end;

    private static int[] Ends(ReadOnlySpan<PartitionCall> calls)
    {
        var ends = new int[calls.Length];
        for (var i = 0; i < ends.Length; i++)
            ends[i] = calls[i].End;
        return ends;
    }
}
