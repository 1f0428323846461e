using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>
/// Projects a sorted set's calls on one member, whose score is a register or a counter. If the set is linearizable, so
/// is every member.
/// </summary>
internal static class MemberCalls
{
    public static (Call Read, ILookup<string, OperationValue> Scores) IndexScores(Call read) =>
        (read, SortedSetCalls.Open(read).Shown.ToLookup(one => one.Member, one => one.Score, StringComparer.Ordinal));

    /// <summary>Returns no calls for a member that is neither a register nor a counter of ones.</summary>
    /// <param name="writes">The writes to the member.</param>
    /// <param name="reads">The successful reads of its set.</param>
    public static IEnumerable<Call> Of(
        string member, IEnumerable<Call> writes, IEnumerable<(Call Read, ILookup<string, OperationValue> Scores)> reads)
    {
        if (writes.Any(IsIncrement) && !writes.All(write => IsIncrement(write) && write.Value[1] == 1))
            yield break;
        foreach (var write in writes)
        {
            var result = IsIncrement(write) ? 2 : 1;
            var isKnown = write.Function is not FunctionName.Remove && write.Value.Count > result;
            yield return write with
            {
                Key = $"{write.Key}.{member}",
                Function = IsIncrement(write) ? write.Function : FunctionName.Write,
                Value = isKnown ? write.Value[result] : OperationValue.Nil,
            };
        }

        // A range read that omits the member leaves its score open.
        foreach (var (read, scores) in reads)
        {
            var score = scores[member].FirstOrDefault();
            if (read.IsRead || !score.IsNil)
                yield return read with { Key = $"{read.Key}.{member}", Function = FunctionName.Read, Value = score };
        }
    }

    private static bool IsIncrement(Call call) => call.Function is FunctionName.Incr;
}
