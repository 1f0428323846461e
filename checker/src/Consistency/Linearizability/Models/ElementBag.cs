using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;

/// <summary>An immutable multiset with structural sharing and a cached hash.</summary>
internal sealed class ElementBag : IEquatable<ElementBag>
{
    private readonly ImmutableDictionary<OperationValue, int> _counts;
    private readonly int _hash;

    private ElementBag(ImmutableDictionary<OperationValue, int> counts, int count, int hash)
    {
        _counts = counts;
        Count = count;
        _hash = hash;
    }

    public static ElementBag Empty { get; } = new(ImmutableDictionary<OperationValue, int>.Empty, 0, 0);

    /// <summary>
    /// The number of elements left. <see cref="WithoutAny"/> lowers this number without deciding which element was
    /// removed.
    /// </summary>
    public int Count { get; }

    public bool IsEmpty => Count == 0;

    public bool Contains(OperationValue element) => _counts.ContainsKey(element);

    public ElementBag With(OperationValue element) =>
        new(_counts.SetItem(element, _counts.GetValueOrDefault(element) + 1), Count + 1, unchecked(_hash + element.GetHashCode()));

    /// <summary>Removes one occurrence of an element, which must be present.</summary>
    public ElementBag Without(OperationValue element)
    {
        var left = _counts[element] - 1;
        return OneFewer(left == 0 ? _counts.Remove(element) : _counts.SetItem(element, left), unchecked(_hash - element.GetHashCode()));
    }

    /// <summary>
    /// Removes one element without knowing which. The count drops, but any element may still be present until the bag
    /// is empty.
    /// </summary>
    public ElementBag WithoutAny() => OneFewer(_counts, _hash);

    public bool Equals(ElementBag? other) =>
        other is not null && _hash == other._hash && Count == other.Count && _counts.Count == other._counts.Count
        && _counts.All(entry => other._counts.GetValueOrDefault(entry.Key) == entry.Value);

    public override bool Equals(object? obj) => Equals(obj as ElementBag);

    public override int GetHashCode() => _hash;

    public override string ToString()
    {
        var elements = _counts.SelectMany(entry => Enumerable.Repeat(CallText.InFull(entry.Key), entry.Value))
            .Order(StringComparer.Ordinal)
            .ToList();
        var text = $"{{{string.Join(' ', elements)}}}";
        return Count == elements.Count ? text : FormattableString.Invariant($"{Count} of {text}");
    }

    private ElementBag OneFewer(ImmutableDictionary<OperationValue, int> counts, int hash) => Count > 1 ? new ElementBag(counts, Count - 1, hash) : Empty;
}
