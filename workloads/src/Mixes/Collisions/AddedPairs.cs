using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// The pairs with a user's row. They take turns, so the number in a round's keys tells which rows it sent. The names
/// of the commands would not, since a shipped row may have the same.
/// </summary>
internal sealed class AddedPairs(IEnumerable<CollisionPair> all)
{
    /// <summary>The number of their first round, above those of the shipped pairs.</summary>
    public const int FirstNumber = 100_000_000;

    /// <summary>Each row's first pair comes before any row's second, so that a short run sends every row.</summary>
    private readonly List<CollisionPair> _pairs =
    [
        .. all.Where(pair => pair.IsAdded).GroupBy(pair => pair.Rows[^1])
            .SelectMany(pairs => pairs.Reverse().Index()).OrderBy(pair => pair.Index).Select(pair => pair.Item),
    ];

    public bool IsEmpty => _pairs.Count == 0;

    public CollisionPair this[int number] => _pairs[(number - FirstNumber) % _pairs.Count];

    /// <summary>The pair of the round whose keys have this name; null if it is none of these.</summary>
    public CollisionPair? Find(string group) => !IsEmpty
        && int.TryParse(group.Split('-')[0].AsSpan(1), CultureInfo.InvariantCulture, out var number)
        && number >= FirstNumber
            ? this[number]
            : null;
}
