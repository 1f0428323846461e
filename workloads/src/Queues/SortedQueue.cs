using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Queues;

/// <summary>
/// A queue in a sorted set. An item and its score are the index of the invocation that adds it. An enqueue that ends
/// before another begins has the lower score, so popping the minimum is a linearizable FIFO queue.
/// </summary>
internal static class SortedQueue
{
    public const string Suffix = ".z";

    /// <summary>The ZPOPMIN count that drains any queue.</summary>
    private const string AllItems = "1000";

    public static ImmutableArray<string> Commands { get; } = ["BZPOPMIN", "ZADD", "ZPOPMIN"];

    public static bool Has(Invocation invocation) => invocation.Key!.EndsWith(Suffix, StringComparison.Ordinal);

    public static string CommandOf(Invocation invocation) => invocation.Function switch
    {
        FunctionName.Enqueue => "ZADD",
        FunctionName.Dequeue => "BZPOPMIN",
        _ => "ZPOPMIN",
    };

    public static Task<Completion> InvokeAsync(
        RedisSession session, Invocation invocation, string waitSeconds, CancellationToken cancellationToken)
    {
        var (key, item) = (invocation.Key!, invocation.Value);
        return invocation.Function switch
        {
            FunctionName.Enqueue => SendAsync(reply => reply.Kind == RespKind.Integer ? item : null, $"{item}", $"{item}"),
            FunctionName.Dequeue => SendAsync(Popped, waitSeconds),
            _ => SendAsync(Drained, AllItems),
        };

        Task<Completion> SendAsync(Func<RespReply, OperationValue?> result, params string[] arguments) => session.SendAsync(
            invocation, RedisAccess.Write, RespCommand.Of([CommandOf(invocation), key, .. arguments]), result, cancellationToken);
    }

    /// <summary>Extracts the member from a BZPOPMIN reply: nil on timeout, or null if malformed.</summary>
    private static OperationValue? Popped(RespReply reply) => reply switch
    {
        { IsNil: true } => OperationValue.Nil,
        { Items: [_, { Kind: RespKind.Bulk, Text: { } member }, _] } => ParseItem(member),
        _ => null,
    };

    /// <summary>Extracts the members from a ZPOPMIN reply of alternating members and scores.</summary>
    private static OperationValue? Drained(RespReply reply) => Replies.Texts(reply) is { } texts && texts.Count % 2 == 0
        ? OperationValue.Of([.. Enumerable.Range(0, texts.Count / 2).Select(pair => ParseItem(texts[2 * pair].Text!))])
        : null;

    /// <summary>
    /// Parses a member as a number. Other text is returned unchanged, so that the checker rejects it.
    /// </summary>
    private static OperationValue ParseItem(string member) =>
        long.TryParse(member, NumberStyles.None, CultureInfo.InvariantCulture, out var item)
            ? OperationValue.Of(item)
            : OperationValue.Of(member);
}
