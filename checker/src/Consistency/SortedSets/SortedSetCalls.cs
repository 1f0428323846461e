using Elastickv.Jepsen.Checker.Consistency.Specifications;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.SortedSets;

/// <summary>
/// Brings the calls on sorted sets into one form: <c>add [m score]</c>, <c>remove [m removed]</c>,
/// <c>incr [m by sum]</c>, <c>read members</c> and <c>range [bounds members]</c>. An unknown result is left out.
/// </summary>
internal static class SortedSetCalls
{
    public const string Range = "range";

    private const string Remedy = "write add [m score], remove m, incr m or incr [m by], and read nil or read [5 9] "
        + "with the result [[m score] …].";

    public static bool IsSupported(in Call call) =>
        call.Function is FunctionName.Add or FunctionName.Remove or FunctionName.Incr or FunctionName.Read;

    /// <param name="asked">The value of the invocation.</param>
    /// <param name="answered">The value of the completion; nil unless the call succeeded.</param>
    /// <exception cref="MalformedHistoryException">A value cannot be read.</exception>
    public static Call Normalize(in Call call, OperationValue asked, OperationValue answered)
    {
        try
        {
            return call with
            {
                Function = call.IsRead && !asked.IsNil ? Range : call.Function,
                Value = call.IsRead ? ParseRead(asked, answered) : ParseWrite(call.Function, asked, answered),
            };
        }
        catch (FormatException e)
        {
            var reason = $"the {call.Function} of a sorted set cannot be read, since {e.Message}";
            throw new MalformedHistoryException(call.Index, reason) { Remedy = Remedy };
        }
    }

    public static bool IsRead(in Call call) => call.Function is FunctionName.Read or Range;

    /// <summary>Returns the range of a read, and the members and scores that it has returned, in their order.</summary>
    public static (ScoreRange Range, List<(string Member, OperationValue Score)> Shown) Open(in Call read) =>
        (ScoreRange.Of(read.IsRead ? OperationValue.Nil : read.Value[0]),
            [.. (read.IsRead ? read.Value : read.Value[1]).Items!.Value.Select(pair => (pair[0].Text!, pair[1]))]);

    /// <summary>Says why no sorted set can give a read's result, or returns null.</summary>
    public static string? FindFault(in Call read)
    {
        var (range, shown) = Open(read);
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (at, (member, score)) in shown.Index())
        {
            if (!seen.Add(member))
                return $"{member} appears twice";
            if (!range.Contains(score))
                return $"{member} has score {score}, outside the range {range}";
            var (before, least) = shown[Math.Max(0, at - 1)];
            var order = ScoreRange.ParseScore(least).CompareTo(ScoreRange.ParseScore(score));
            if ((order == 0 ? Utf8Order.Instance.Compare(before, member) : order) > 0)
                return $"{before} with score {least} comes before {member} with score {score}";
        }

        return null;
    }

    private static OperationValue ParseRead(OperationValue asked, OperationValue answered)
    {
        _ = ScoreRange.Of(asked);

        // elastickv's own Jepsen client returns the map {:bounds [5 9], :members […]}.
        if (answered.Items is [{ Items: [{ Text: "bounds" }, { Count: 2 }] }, { Items: [{ Text: "members" }, _] }])
            answered = answered[1][1];
        if (!answered.IsListOrNil)
            throw new FormatException($"{CallText.OfValue(answered)} is not a list of members");
        var pairs = (answered.Items ?? []).Select(ParsePair);
        if (answered.IsUnordered)
            pairs = pairs.OrderBy(one => ScoreRange.ParseScore(one[1])).ThenBy(one => one[0].Text!, Utf8Order.Instance);
        var shown = OperationValue.Of([.. pairs]);
        return asked.IsNil ? shown : OperationValue.Of(asked, shown);
    }

    private static OperationValue ParseWrite(string function, OperationValue asked, OperationValue answered)
    {
        var value = function switch
        {
            FunctionName.Remove => OperationValue.Of([ParseMember(asked)]),
            FunctionName.Incr when asked.Count < 0 => OperationValue.Of(ParseMember(asked), 1),
            _ => ParsePair(asked),
        };
        if (value.Count == 2 && double.IsNaN(ScoreRange.ParseScore(value[1])))
            throw new FormatException("NaN is not a score");
        if (answered.IsNil || (answered.Count < 0 && answered == asked))
            return value;
        return (function, answered.Count == 2 && ParseMember(answered[0]) == value[0] ? $"{answered[1]}" : null) switch
        {
            (FunctionName.Add, not null) when ParsePair(answered) == value => value,
            (FunctionName.Incr, not null) => OperationValue.Of(value[0], value[1], ParsePair(answered)[1]),
            (FunctionName.Remove, "true" or "1") => OperationValue.Of(value[0], 1),
            (FunctionName.Remove, "false" or "0") => OperationValue.Of(value[0], 0),
            _ => throw new FormatException($"{CallText.OfValue(answered)} is no result of {CallText.OfValue(asked)}"),
        };
    }

    private static OperationValue ParsePair(OperationValue pair) => pair.Count == 2
        ? OperationValue.Of(ParseMember(pair[0]), ScoreRange.ToValue(ScoreRange.ParseScore(pair[1])))
        : throw new FormatException($"{CallText.OfValue(pair)} is not a member with a score");

    private static OperationValue ParseMember(OperationValue member) => member.IsListOrNil
        ? throw new FormatException($"{CallText.OfValue(member)} is not a member")
        : OperationValue.Of(member.ToString());
}
