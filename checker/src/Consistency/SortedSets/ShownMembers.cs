using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>The parsed and validated result of a sorted set read.</summary>
internal sealed class ShownMembers
{
    private readonly Dictionary<string, OperationValue> _scores = new(StringComparer.Ordinal);

    /// <param name="result">The list <c>[[member score] …]</c>, or nil for an empty one.</param>
    /// <param name="range">The requested score range, such as <c>5 9</c>; nil for all.</param>
    public ShownMembers(OperationValue result, OperationValue range)
    {
        var (least, highest) = ScoreRange.Of(range) ?? new ScoreRange(long.MinValue, long.MaxValue);
        (long Score, string Member)? last = null;
        for (var i = 0; i < result.Count; i++)
        {
            if (result[i].Count != 2 || result[i][1].Integer is not { } score)
            {
                Fault = $"{CallText.OfValue(result[i])} is not a member with an integer score";
                return;
            }

            var member = result[i][0].ToString();
            if (!_scores.TryAdd(member, result[i][1]))
                Fault ??= $"{member} appears twice";
            if (last is { } before && (before.Score > score || (before.Score == score && string.CompareOrdinal(before.Member, member) > 0)))
                Fault ??= $"{before.Member} with score {before.Score} comes before {member} with score {score}";
            if (score < least || score > highest)
                Fault ??= $"{member} has score {score}, outside the range {least} to {highest}";
            last = (score, member);
        }
    }

    /// <summary>
    /// The reason why the result is invalid (malformed, duplicated, unsorted or out of range), or null.
    /// </summary>
    public string? Fault { get; }

    public IEnumerable<string> Members => _scores.Keys;

    /// <summary>Gets a member's returned score, or nil if the result lacks it.</summary>
    public OperationValue this[string member] => _scores.GetValueOrDefault(member);

    public bool Has(string member) => _scores.ContainsKey(member);
}
