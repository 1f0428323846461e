using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Consistency.SortedSets;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.SortedSets;

/// <summary>
/// A workload on small Redis sorted sets. Some members get unique scores, and others are only incremented. It writes no
/// canaries, because members and scores are stored in keys (spec §2.2), which are never encrypted.
/// </summary>
internal sealed class SortedSetsWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new(
        "sorted-sets", 'z', "Sorted sets (ZADD, ZINCRBY, ZREM), read in full (ZRANGE) and by score (ZRANGEBYSCORE).", tools => new SortedSetsWorkload(tools));

    private const int Members = 6;
    private const int CountedMembers = 2;

    private readonly HotKeys _keys = new(tools.Random.Fork());
    private long _lastScore;

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "sorted-set")];

    public override ImmutableArray<Witness> Witnesses { get; } =
    [
        Witness.Succeeded("ZADD"),
        Witness.Succeeded("ZRANGE"),
        Witness.Optional("ZRANGEBYSCORE"),
        Witness.Optional("ZINCRBY"),
        Witness.Optional("ZREM"),
    ];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => invocation.Function switch
    {
        FunctionName.Read => [invocation.Value.IsNil ? "ZRANGE" : "ZRANGEBYSCORE"],
        FunctionName.Add => ["ZADD"],
        FunctionName.Remove => ["ZREM"],
        _ => ["ZINCRBY"],
    };

    public override Invocation Next(OperationSlot slot) => tools.Random.Next(20) switch
    {
        < 6 => Read(_keys.Next(), OperationValue.Nil),
        < 9 => Read(_keys.Next(), RecentScores()),
        < 12 => Of(FunctionName.Incr, _keys.Next(), OperationValue.Of($"c{tools.Random.Next(CountedMembers)}")),
        < 14 => Of(FunctionName.Remove, _keys.Next(), Member()),
        _ => Probe(slot),
    };

    public override Invocation Probe(OperationSlot slot) => Of(FunctionName.Add, _keys.Next(), OperationValue.Of(Member(), OperationValue.Of(++_lastScore)));

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && !OnlyReads(invocation))
            _keys.AddUnknown(KeySpace.Number(invocation.Key!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(key => Read(key, OperationValue.Nil))];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken)
    {
        var (key, value) = (invocation.Key!, invocation.Value);
        return invocation.Function switch
        {
            FunctionName.Read when value.IsNil => session.SendAsync(invocation, RedisAccess.Read, RespCommand.Of("ZRANGE", key, "0", "-1", "WITHSCORES"), Scores, cancellationToken),
            FunctionName.Read => session.SendAsync(
                invocation, RedisAccess.Read, RespCommand.Of(["ZRANGEBYSCORE", key, .. value.Text!.Split(' '), "WITHSCORES"]), Scores, cancellationToken),
            FunctionName.Add => ChangeAsync(session, invocation, RespCommand.Of("ZADD", key, value[1].ToString(), value[0].Text!), cancellationToken),
            FunctionName.Remove => ChangeAsync(session, invocation, RespCommand.Of("ZREM", key, value.Text!), cancellationToken),
            FunctionName.Incr => session.SendAsync(
                invocation,
                RedisAccess.Write,
                RespCommand.Of("ZINCRBY", key, "1", value.Text!),
                reply => Replies.Text(reply) is { Text: { } sum } ? OperationValue.Of(value, Score(sum)) : null,
                cancellationToken),
            _ => throw Unknown(invocation),
        };
    }

    private static Task<Completion> ChangeAsync(RedisSession session, Invocation invocation, RespCommand command, CancellationToken cancellationToken) =>
        session.SendAsync(invocation, RedisAccess.Write, command, reply => reply.Kind == RespKind.Integer ? invocation.Value : null, cancellationToken);

    /// <summary>Parses a WITHSCORES reply into member-score pairs. Returns null if it is malformed.</summary>
    private static OperationValue? Scores(RespReply reply)
    {
        if (Replies.Texts(reply) is not { } texts || texts.Count % 2 != 0)
            return null;
        var pairs = new OperationValue[texts.Count / 2];
        for (var i = 0; i < pairs.Length; i++)
            pairs[i] = OperationValue.Of(texts[2 * i], Score(texts[(2 * i) + 1].Text!));
        return OperationValue.Of(pairs);
    }

    /// <summary>Parses a score. Text that is no number becomes NaN, which matches no written score.</summary>
    private static OperationValue Score(string text) => ScoreRange.ToValue(
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var score) ? score : double.NaN);

    private Invocation Read(int key, OperationValue range) => Of(FunctionName.Read, key, range);

    private Invocation Of(string function, int key, OperationValue value) => new(function, tools.Keys.Name(key), value);

    private OperationValue Member() => OperationValue.Of($"m{tools.Random.Next(Members)}");

    /// <summary>Returns a random range of recently written scores, such as <c>5 25</c>.</summary>
    private OperationValue RecentScores()
    {
        var least = Math.Max(0, _lastScore - tools.Random.Next(100));
        return OperationValue.Of(string.Create(CultureInfo.InvariantCulture, $"{least} {least + 20}"));
    }
}
