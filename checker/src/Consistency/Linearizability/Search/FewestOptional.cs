using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Prunes a search configuration that was already reached using a subset of the same indeterminate calls. At the memory
/// limit it stops recording, which costs time but not correctness.
/// </summary>
internal sealed class FewestOptional(OptionalCalls optional, SearchBudget budget) : IDisposable
{
    /// <summary>The maximum number of paths stored per configuration.</summary>
    private const int MaxCompared = 64;
    private const int EntryBytes = 56;
    private readonly Dictionary<UInt128, int> _first = [];
    private readonly List<int> _next = [];
    private readonly List<byte> _used = [];
    private long _reserved;

    /// <summary>
    /// Records the indeterminate calls used to reach a configuration. Returns false if an earlier path used a subset of
    /// them.
    /// </summary>
    /// <param name="configuration">The fingerprint without the indeterminate calls.</param>
    public bool Add(UInt128 configuration)
    {
        if (optional.KindCount == 0 || optional.HasManyOfKind)
            return true;
        var first = _first.GetValueOrDefault(configuration, -1);
        var compared = 0;
        for (var way = first; way >= 0; way = _next[way], compared++)
        {
            if (UsesNoMore(way))
                return false;
        }

        if (compared == MaxCompared || !budget.TryReserve(EntryBytes + optional.KindCount))
            return true;
        _reserved += EntryBytes + optional.KindCount;
        _first[configuration] = _next.Count;
        _next.Add(first);
        for (var place = 0; place < optional.KindCount; place++)
            _used.Add((byte)optional.UsedAt(place));
        return true;
    }

    public void Dispose()
    {
        budget.Release(_reserved);
        _reserved = 0;
    }

    private bool UsesNoMore(int way)
    {
        var used = CollectionsMarshal.AsSpan(_used).Slice(way * optional.KindCount, optional.KindCount);
        for (var place = 0; place < used.Length; place++)
        {
            if (used[place] > optional.UsedAt(place))
                return false;
        }

        return true;
    }
}
