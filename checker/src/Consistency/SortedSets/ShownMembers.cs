using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>What a read of a sorted set showed: members with their scores, as they stood in the answer.</summary>
internal sealed class ShownMembers
{
    private readonly Dictionary<string, OperationValue> _scores = new(StringComparer.Ordinal);

    /// <summary>Reads the result of a read.</summary>
    /// <param name="result">The list <c>[[member score] …]</c>, or nil for an empty one.</param>
    /// <param name="range">The least and the highest score that was asked for, as the text <c>5 9</c>; nil for all.</param>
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

    /// <summary>What no sorted set can answer; null if there is nothing of the kind.</summary>
    public string? Fault { get; }

    public IEnumerable<string> Members => _scores.Keys;

    /// <summary>The score that was shown; nil if the member was not there.</summary>
    public OperationValue this[string member] => _scores.GetValueOrDefault(member);

    public bool Has(string member) => _scores.ContainsKey(member);
}
