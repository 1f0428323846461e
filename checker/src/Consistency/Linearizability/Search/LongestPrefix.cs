using System.Runtime.InteropServices;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Tracks the longest partial linearization found, to show where the search got stuck. Updates copy only the changed
/// suffix.
/// </summary>
internal sealed class LongestPrefix
{
    private readonly List<int> _calls = [];
    private int _unchanged;

    /// <summary>
    /// The number of successful calls in the longest partial linearization; -1 until one is recorded.
    /// </summary>
    public int CertainCalls { get; private set; } = -1;

    /// <summary>The call that could not be linearized before its completion.</summary>
    public int Stuck { get; private set; } = -1;

    /// <summary>The index of the model state after the longest partial linearization.</summary>
    public int State { get; private set; }

    public ReadOnlySpan<int> Calls => CollectionsMarshal.AsSpan(_calls);

    /// <summary>Records that the search backtracked to the given stack depth.</summary>
    public void CutBack(int depth) => _unchanged = Math.Min(_unchanged, depth);

    public void Offer(List<Frame> stack, int certainCalls, int stuck, int state)
    {
        if (certainCalls <= CertainCalls)
            return;
        CertainCalls = certainCalls;
        Stuck = stuck;
        State = state;
        _calls.RemoveRange(_unchanged, _calls.Count - _unchanged);
        for (var i = _unchanged; i < stack.Count; i++)
            _calls.Add(stack[i].Call);
        _unchanged = stack.Count;
    }
}
