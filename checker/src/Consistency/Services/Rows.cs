using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Services;

/// <summary>The modelled state of a service: an immutable map from row names to values, compared by value.</summary>
internal sealed class Rows : IEquatable<Rows>
{
    private readonly ImmutableSortedDictionary<string, OperationValue> _rows;
    private int? _hash;

    private Rows(ImmutableSortedDictionary<string, OperationValue> rows) => _rows = rows;

    public static Rows Empty { get; } =
        new(ImmutableSortedDictionary.Create<string, OperationValue>(StringComparer.Ordinal));

    /// <summary>Gets a row's value, or nil if it does not exist.</summary>
    public OperationValue this[string name] => _rows.GetValueOrDefault(name);

    /// <summary>Replaces a row; nil deletes it.</summary>
    public Rows With(string name, OperationValue value) =>
        new(value.IsNil ? _rows.Remove(name) : _rows.SetItem(name, value));

    /// <summary>Returns the rows whose names start with the prefix, in ordinal order.</summary>
    public IEnumerable<KeyValuePair<string, OperationValue>> Under(string prefix) =>
        _rows.Where(row => row.Key.StartsWith(prefix, StringComparison.Ordinal));

    public Rows Without(string prefix) => new(_rows.RemoveRange(Under(prefix).Select(row => row.Key)));

    public bool Equals(Rows? other) =>
        other is not null && _rows.Count == other._rows.Count && _rows.All(row => row.Value == other[row.Key]);

    public override bool Equals(object? obj) => Equals(obj as Rows);

    public override int GetHashCode() =>
        _hash ??= _rows.Aggregate(0, (hash, row) => HashCode.Combine(hash, row.Key, row.Value));

    public override string ToString() => $"{{{string.Join(", ", _rows.Values)}}}";
}
