namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// The indeterminate (<c>info</c>) calls of a search, grouped by function and value. They never complete, so each group
/// can be consumed in invocation order.
/// </summary>
internal sealed class OptionalCalls
{
    private readonly List<List<int>> _callsByKind = [];
    private readonly List<int> _kinds = [];
    private readonly int[] _used;

    public OptionalCalls(ReadOnlySpan<PartitionCall> calls, Alphabet alphabet)
    {
        var places = new Dictionary<int, int>();
        for (var i = 0; i < calls.Length; i++)
        {
            if (calls[i].IsOk)
                continue;
            var kind = alphabet.KindOf(i);
            if (!places.TryGetValue(kind, out var place))
            {
                place = _kinds.Count;
                places.Add(kind, place);
                _kinds.Add(kind);
                _callsByKind.Add([]);
            }

            _callsByKind[place].Add(i);
        }

        _used = new int[_kinds.Count];
        HasManyOfKind = _callsByKind.Exists(ofKind => ofKind.Count > byte.MaxValue);
    }

    /// <summary>The number of groups of equivalent indeterminate calls.</summary>
    public int KindCount => _kinds.Count;

    public int KindAt(int place) => _kinds[place];

    /// <summary>Returns the earliest call of a group that is not yet linearized, or -1.</summary>
    public int NextAt(int place) => _used[place] < _callsByKind[place].Count ? _callsByKind[place][_used[place]] : -1;

    /// <summary>Returns how many calls of a group are currently linearized.</summary>
    public int UsedAt(int place) => _used[place];

    /// <summary>Whether any group of equivalent calls has more than 255 members.</summary>
    public bool HasManyOfKind { get; }

    public void Use(int place) => _used[place]++;

    public void GiveBack(int place) => _used[place]--;
}
