namespace Elastickv.Jepsen.Harness.Records.Twins;

/// <summary>
/// Groups differences by their change or their probable bug, for display only.
/// </summary>
/// <remarks>
/// Differences that share an approval line are one change. Otherwise a failure is a symptom of an earlier one if it has
/// the same changed error, or if its steps contain the earlier one's wrong command or whole life. Crashes, hangs and
/// returned bugs are never symptoms of a changed reply, and a change that is for review is no symptom at all.
/// </remarks>
internal static class DifferenceGroups
{
    private const string ErrorReply = "{\"error\":";

    /// <summary>Returns the groups, each with its plainest example first.</summary>
    /// <param name="differences">Either all of them are for review, or none is.</param>
    public static List<List<TwinDifference>> Create(IEnumerable<TwinDifference> differences)
    {
        var groups = new List<List<TwinDifference>>();
        foreach (var one in differences.OrderBy(one => (one.Like is not null, one.Inside is not null, !one.IsOfLife)))
        {
            var bug = one.IsForReview
                ? groups.Find(group => group.Exists(other => IsSameChange(other, one)))
                : groups.Find(group => IsSame(group[0], one)) ?? groups.Find(group => Explains(group[0], one));
            if (bug is not null)
                bug.Add(one);
            else
                groups.Add([one]);
        }

        return groups;
    }

    /// <summary>Returns the command whose reply is wrong; null if only its error changed, or for a life.</summary>
    public static string? FindWrongCommand(TwinDifference one) =>
        one.IsOfLife || one.IsForReview || IsRewording(one) || one.IsOutage
            ? null
            : one.Operation.Split(' ')[0];

    /// <summary>A new refusal is one change, also where it takes the place of other refusals.</summary>
    public static bool IsSameChange(TwinDifference one, TwinDifference other) => one.Line!.IsSameChange(other.Line!)
        || (IsNewRefusal(one) && IsNewRefusal(other) && one.Candidate == other.Candidate);

    private static bool IsNewRefusal(TwinDifference one) =>
        one is { IsOfLife: true, Direction: Direction.Stricter or Direction.Reworded };

    private static bool IsSame(TwinDifference first, TwinDifference other) => first.Returns == other.Returns
        && ((first.Returns ?? first.Fixes) is not null
            || ((first.Baseline, first.Candidate) == (other.Baseline, other.Candidate)
                && (first.Cause == other.Cause || IsError(first.Candidate))));

    private static bool Explains(TwinDifference first, TwinDifference other)
    {
        if (first.Direction is Direction.Safer or Direction.New || first.Excuse is not null)
            return false;
        if (first.Returns != other.Returns || (other.IsOutage && !first.IsOutage && !first.IsOfLife)
            || (other.Approval is null && first.Approval is not null))
            return false;
        if (first.IsOfLife || other.IsOfLife)
        {
            return first.IsOfLife == other.IsOfLife
                && other.Requests.Take(first.Requests.Length).SequenceEqual(first.Requests, StringComparer.Ordinal);
        }

        return FindWrongCommand(first) is { } command && !IsRewording(other)
            && (other.Like == first.Cause || (ReadProtocol(first) == ReadProtocol(other) && Sends(other, command)));
    }

    /// <summary>Checks whether a request names a command in any spelling, such as <c>create-queue</c>.</summary>
    private static bool Sends(TwinDifference one, string command) => one.Requests.SelectMany(line => line.Split(' '))
        .Any(word => KeepLetters(word).Equals(KeepLetters(command), StringComparison.OrdinalIgnoreCase));

    private static string KeepLetters(string word) => string.Concat(word.Where(char.IsLetterOrDigit));

    private static string ReadProtocol(TwinDifference one) => one.Cause.Split(':')[0];

    private static bool IsRewording(TwinDifference one) => IsError(one.Baseline) && IsError(one.Candidate);

    private static bool IsError(string reply) => reply.StartsWith(ErrorReply, StringComparison.Ordinal);
}
