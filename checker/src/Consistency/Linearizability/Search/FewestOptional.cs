using System.Runtime.InteropServices;
using Elastickv.Jepsen.Checker.Consistency.Limits;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Search;

/// <summary>
/// Remembers with how few optional calls a configuration was reached: whoever used the same ones and more can do nothing that was not tried.
/// Without room for more it forgets nothing, but learns nothing either; that costs time, but no correctness.
/// </summary>
internal sealed class FewestOptional(OptionalCalls optional, SearchBudget budget) : IDisposable
{
    /// <summary>So many ways to a configuration are remembered and compared, at most.</summary>
    private const int MaxCompared = 64;
    private const int EntryBytes = 56;
    private readonly Dictionary<UInt128, int> _first = [];
    private readonly List<int> _next = [];
    private readonly List<byte> _used = [];
    private long _reserved;

    /// <summary>Adds the way that led to a configuration. False if one was there that used no more of any kind.</summary>
    /// <param name="configuration">The fingerprint of everything but the optional calls.</param>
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
