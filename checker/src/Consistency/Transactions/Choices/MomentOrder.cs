using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Choices;

/// <summary>
/// An incrementally maintained topological order with cycle detection and undo (after Pearce and Kelly 2007). Edges
/// that agree with the current order need no reordering, so it starts from completion-time order.
/// </summary>
internal sealed class MomentOrder
{
    public const int Known = -1;
    private const int None = -1;
    private readonly MomentEdges _edges;
    private readonly CheckBudget _budget;
    private readonly int[] _placeOf;
    private readonly int[] _nodeAt;
    private readonly int[] _firstAdded;
    private readonly int[] _seenBy;
    private readonly int[] _cameBy;
    private readonly int[] _cameFrom;
    private readonly List<(int From, int To, int Next, int Label)> _added = [];
    private readonly Stack<int> _open = new();
    private readonly List<int> _moved = [];
    private int _searches;

    private MomentOrder(MomentEdges edges, int[] nodeAt, CheckBudget budget)
    {
        (_edges, _nodeAt, _budget) = (edges, nodeAt, budget);
        _placeOf = new int[edges.Count];
        _firstAdded = new int[edges.Count];
        _seenBy = new int[edges.Count];
        _cameBy = new int[edges.Count];
        _cameFrom = new int[edges.Count];
        Array.Fill(_firstAdded, None);
        for (var place = 0; place < nodeAt.Length; place++)
            _placeOf[nodeAt[place]] = place;
    }

    /// <summary>The number of added edges, which serves as a checkpoint for undo.</summary>
    public int Mark => _added.Count;

    /// <summary>Creates the initial topological order. Returns null if the edges have a cycle.</summary>
    /// <param name="due">Each node's deadline, which orders otherwise unordered nodes.</param>
    public static MomentOrder? Create(MomentEdges edges, int[] due, CheckBudget budget)
    {
        budget.Reserve(40L * edges.Count);
        return LikelyOrder.Of(edges, due, budget) is { } order ? new MomentOrder(edges, order, budget) : null;
    }

    public bool IsBefore(int node, int other) => _placeOf[node] < _placeOf[other];

    /// <summary>Adds an edge. Returns false and adds nothing if it would close a cycle.</summary>
    /// <param name="label">Identifies the edge in reported cycles.</param>
    /// <param name="cycle">Receives the labels of the cycle's other added edges.</param>
    public bool TryAdd(int from, int to, int label, List<int> cycle)
    {
        if (from == to)
            return false;
        if (_placeOf[from] > _placeOf[to] && !MoveAfter(to, from, cycle))
            return false;
        _added.Add((from, to, _firstAdded[from], label));
        _firstAdded[from] = _added.Count - 1;
        return true;
    }

    /// <summary>Removes the edges added since the checkpoint <c>mark</c>. The current order remains valid.</summary>
    public void RollBack(int mark)
    {
        for (var edge = _added.Count - 1; edge >= mark; edge--)
            _firstAdded[_added[edge].From] = _added[edge].Next;
        _added.RemoveRange(mark, _added.Count - mark);
    }

    /// <summary>
    /// Moves a node and its descendants after <c>other</c>. Returns false if <c>other</c> is a descendant.
    /// </summary>
    private bool MoveAfter(int node, int other, List<int> cycle)
    {
        var (first, last) = (_placeOf[node], _placeOf[other]);
        if (Reaches(node, other, last))
        {
            for (var at = other; at != node; at = _cameFrom[at])
            {
                if (_cameBy[at] != Known)
                    cycle.Add(_cameBy[at]);
            }

            return false;
        }

        _moved.Clear();
        var place = first;
        for (var from = first; from <= last; from++)
        {
            var at = _nodeAt[from];
            if (_seenBy[at] == _searches)
                _moved.Add(at);
            else
                Put(at, place++);
        }

        foreach (var at in _moved)
            Put(at, place++);
        _budget.CountSteps(1 + ((last - first) / 8));
        return true;
    }

    private void Put(int node, int place)
    {
        _nodeAt[place] = node;
        _placeOf[node] = place;
    }

    /// <summary>
    /// Marks a node's descendants up to position <c>last</c>. Returns true on reaching <c>wanted</c>.
    /// </summary>
    private bool Reaches(int node, int wanted, int last)
    {
        _searches++;
        _open.Clear();
        _open.Push(node);
        _seenBy[node] = _searches;
        while (_open.TryPop(out var at))
        {
            foreach (var next in _edges.TargetsOf(at))
            {
                if (Reach(next, at, Known, wanted, last))
                    return true;
            }

            for (var edge = _firstAdded[at]; edge != None; edge = _added[edge].Next)
            {
                if (Reach(_added[edge].To, at, _added[edge].Label, wanted, last))
                    return true;
            }

            _budget.CountSteps(1);
        }

        return false;
    }

    private bool Reach(int node, int from, int by, int wanted, int last)
    {
        if (_seenBy[node] == _searches || _placeOf[node] > last)
            return false;
        _seenBy[node] = _searches;
        (_cameFrom[node], _cameBy[node]) = (from, by);
        _open.Push(node);
        return node == wanted;
    }
}
