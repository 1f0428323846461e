using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Explanations.Writes;

namespace Elastickv.Jepsen.Checker.Explanations.Steps;

/// <summary>The live rows of a few keys at one moment. Immutable.</summary>
internal sealed class RowSet(ImmutableDictionary<string, ImmutableSortedDictionary<string, byte[]>> byOwner)
{
    private static readonly ImmutableSortedDictionary<string, byte[]> None =
        ImmutableSortedDictionary.Create<string, byte[]>(StringComparer.Ordinal);

    public static RowSet Empty { get; } = new([]);

    /// <summary>The clients' keys that have, or have had, a row.</summary>
    public IEnumerable<string> ClientKeys => byOwner.Keys;

    /// <summary>The rows of a client's key. The instance stays the same until one of them is written.</summary>
    public ImmutableSortedDictionary<string, byte[]> this[string owner] => byOwner.GetValueOrDefault(owner, None);

    public RowSet With(IEnumerable<Mutation> rows)
    {
        var next = byOwner;
        foreach (var row in rows.Where(row => !RowName.IsFence(row.Key)))
        {
            var owner = RowName.OwnerOf(row.Key);
            var own = next.GetValueOrDefault(owner, None);
            next = next.SetItem(owner, row.Value is null ? own.Remove(row.Key) : own.SetItem(row.Key, row.Value));
        }

        return next == byOwner ? this : new RowSet(next);
    }
}
