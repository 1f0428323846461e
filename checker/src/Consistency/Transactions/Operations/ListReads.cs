namespace Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

/// <summary>
/// Stores the lists that committed transactions read, sharing prefixes. Prefix-compatible reads of a key share one
/// branch, and an incompatible read starts another.
/// </summary>
internal sealed class ListReads
{
    /// <summary>
    /// The maximum number of mutually incompatible lists stored per key. More would prove nothing new.
    /// </summary>
    public const int MaxBranchesOfKey = 64;

    /// <summary>The branch index of a read whose elements were all removed when the history was shrunk.</summary>
    private const int NoBranch = -1;

    private readonly List<ListBranch> _branches = [];
    private readonly List<int> _firstOfKey = [];
    private readonly HashSet<(int Branch, int Length, bool IsEnd)> _gaps = [];

    public int BranchCount => _branches.Count;

    public ListBranch this[int branch] => _branches[branch];

    /// <summary>
    /// Returns the index of the key's newest stored list, or -1. <see cref="ListBranch.Next"/> leads to older ones.
    /// </summary>
    public int FirstOf(int key) => key < _firstOfKey.Count ? _firstOfKey[key] : -1;

    public ReadOnlySpan<long> Elements(ListRead read) => read.Length == 0 ? [] : _branches[read.Branch].Values[..read.Length];

    /// <summary>
    /// Stores a list that was read. Returns false if the key already has too many incompatible lists.
    /// </summary>
    public bool TryAdd(int key, ReadOnlySpan<long> values, out ListRead read)
    {
        read = default;
        if (values.IsEmpty)
            return true;
        var count = 0;
        for (var branch = FirstOf(key); branch >= 0; branch = _branches[branch].Next, count++)
        {
            if (!Agrees(_branches[branch], values))
                continue;
            foreach (var value in values[Math.Min(values.Length, _branches[branch].Count)..])
                _branches[branch].Add(value);
            read = new ListRead(branch, values.Length);
            return true;
        }

        if (count >= MaxBranchesOfKey)
            return false;
        read = new ListRead(Start(key), values.Length);
        foreach (var value in values)
            _branches[read.Branch].Add(value);
        return true;
    }

    /// <summary>
    /// Stores a subsequence of a list that was read, recording its gaps. Returns null if the key has too many
    /// incompatible lists.
    /// </summary>
    public ListRead? AddPart(int key, ReadOnlySpan<long> values, ReadOnlySpan<long> part)
    {
        if (!TryAdd(key, part, out var read))
            return null;
        if (part.IsEmpty && !values.IsEmpty)
            read = new ListRead(NoBranch, 0);
        var (kept, isGap) = (0, false);
        foreach (var value in values)
        {
            if (kept == part.Length || part[kept] != value)
            {
                isGap = true;
                continue;
            }

            if (isGap)
                _gaps.Add((read.Branch, kept, false));
            (kept, isGap) = (kept + 1, false);
        }

        if (isGap)
            _gaps.Add((read.Branch, kept, true));
        return read;
    }

    /// <summary>
    /// Checks whether shrinking the history removed elements just before this position in a read list.
    /// </summary>
    public bool HasGapAt(ListRead read, int element) => _gaps.Contains((read.Branch, element, element == read.Length));

    /// <summary>
    /// Adds an empty branch for a key and returns its index. A branch stores read lists that are prefixes of each
    /// other.
    /// </summary>
    public int Start(int key)
    {
        while (_firstOfKey.Count <= key)
            _firstOfKey.Add(-1);
        _branches.Add(new ListBranch(_firstOfKey[key]));
        return _firstOfKey[key] = _branches.Count - 1;
    }

    private static bool Agrees(ListBranch branch, ReadOnlySpan<long> values)
    {
        var common = Math.Min(branch.Count, values.Length);
        return branch.Values[..common].SequenceEqual(values[..common]);
    }
}
