using System.Globalization;

namespace Elastickv.Jepsen.Workloads.Mixes.Collisions;

/// <summary>
/// The racing request pairs that include a user-defined request. They run round-robin, so a round's number identifies
/// its pair even when command names repeat.
/// </summary>
internal sealed class AddedPairs(IEnumerable<CollisionPair> all)
{
    /// <summary>The first round number for user-defined pairs, above those of the built-in pairs.</summary>
    public const int FirstNumber = 100_000_000;

    /// <summary>The pairs, interleaved so that even a short run sends every user-defined request.</summary>
    private readonly List<CollisionPair> _pairs =
    [
        .. all.Where(pair => pair.IsAdded).GroupBy(pair => pair.Rows[^1])
            .SelectMany(pairs => pairs.Reverse().Index()).OrderBy(pair => pair.Index).Select(pair => pair.Item),
    ];

    public bool IsEmpty => _pairs.Count == 0;

    public CollisionPair this[int number] => _pairs[(number - FirstNumber) % _pairs.Count];

    /// <summary>Returns the user-defined pair of requests that was raced on a group of keys, or null.</summary>
    public CollisionPair? Find(string group) => !IsEmpty
        && int.TryParse(group.Split('-')[0].AsSpan(1), CultureInfo.InvariantCulture, out var number)
        && number >= FirstNumber
            ? this[number]
            : null;
}
