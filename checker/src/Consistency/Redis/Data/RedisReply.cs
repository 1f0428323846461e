using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Redis.Data;

/// <summary>
/// An expected Redis reply and how to compare it. Errors are compared only by whether they are WRONGTYPE, since other
/// messages vary between versions.
/// </summary>
internal readonly record struct RedisReply(OperationValue Value, ReplyShape Shape = ReplyShape.Exact)
{
    public const string WrongType = "WRONGTYPE";
    private const string ErrorTag = "error";

    public static RedisReply Ok { get; } = Of("OK");

    public static RedisReply Nil => default;

    public bool IsError => ErrorOf(Value) is not null;

    public bool IsTypeError => ErrorOf(Value) is { } error && IsWrongType(error);

    public static implicit operator RedisReply(long number) => new(OperationValue.Of(number));

    public static RedisReply Of(string? text) => text is null ? Nil : new(OperationValue.Of(text));

    public static RedisReply Of(IEnumerable<string?> texts, ReplyShape shape = ReplyShape.Exact) =>
        new(OperationValue.Of([.. texts.Select(text => Of(text).Value)]), shape);

    public static RedisReply Error(string text) => new(OperationValue.Of([Of([ErrorTag, text]).Value]));

    /// <summary>The text of an error reply; null for any other reply.</summary>
    public static string? ErrorOf(OperationValue reply) =>
        reply.Count == 1 && reply[0].Count == 2 && reply[0][0].Text == ErrorTag ? reply[0][1].Text : null;

    public static string Describe(OperationValue reply) => CallText.Shorten(DescribeInFull(reply));

    public static string DescribeInFull(OperationValue reply) =>
        CallText.InFull(ErrorOf(reply) is { } error ? OperationValue.Of($"(error) {error}") : reply);

    public bool Matches(OperationValue seen)
    {
        var (expectedError, seenError) = (ErrorOf(Value), ErrorOf(seen));
        if (expectedError is not null || seenError is not null)
            return expectedError is not null && seenError is not null
                && IsWrongType(expectedError) == IsWrongType(seenError);

        return Shape switch
        {
            ReplyShape.Unordered => IsPermutation(seen, width: 1),
            ReplyShape.UnorderedPairs => IsPermutation(seen, width: 2),
            ReplyShape.Scores => HasSameScores(Value, seen),
            ReplyShape.Between => seen.Integer >= Value[0].Integer && seen.Integer <= Value[1].Integer,
            _ => Value == seen,
        };
    }

    public string FormatInFull() => Shape == ReplyShape.Between ? $"{Value[0]} to {Value[1]}" : DescribeInFull(Value);

    public override string ToString() => CallText.Shorten(FormatInFull());

    private static bool IsWrongType(string error) => error.StartsWith(WrongType, StringComparison.Ordinal);

    /// <summary>
    /// Compares two replies, treating scores as numbers. In a list, the scores are the last element, the third last and
    /// so on, but never the first element.
    /// </summary>
    private static bool HasSameScores(OperationValue expected, OperationValue seen) => expected.Count < 0
        ? expected == seen
            || (RedisNumbers.ParseScore(expected.Text) is { } score && score == RedisNumbers.ParseScore(seen.Text))
        : expected.Count == seen.Count
            && Enumerable.Range(0, expected.Count).All(i =>
                i > 0 && (expected.Count - i) % 2 == 1 ? HasSameScores(expected[i], seen[i]) : expected[i] == seen[i]);

    /// <summary>
    /// Checks whether a reply has the expected tuples of <c>width</c> elements in any order. The expected tuples must
    /// be distinct.
    /// </summary>
    private bool IsPermutation(OperationValue seen, int width)
    {
        return seen.Count == Value.Count && Elements(Value).ToHashSet().SetEquals(Elements(seen));

        IEnumerable<OperationValue> Elements(OperationValue list) =>
            list.Items!.Value.Chunk(width).Select(chunk => OperationValue.Of(chunk));
    }
}
