using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Models;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Queues;

/// <summary>
/// Checks exactly-once FIFO delivery on Redis queues, which are drained at the end. Lists alternate between LPUSH/RPOP
/// and RPUSH/BLPOP; other queues use <see cref="SortedQueue"/>, on which elastickv can block.
/// </summary>
internal sealed class QueuesWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new(
        "queues",
        'q',
        "Queues (LPUSH and RPOP, RPUSH and BLPOP, ZADD and BZPOPMIN), drained at the end.",
        tools => new QueuesWorkload(tools))
    {
        Stores = CanaryType.ListItem,
    };

    private const int UsesOfKey = 60;
    private const int OperationsPerSortedOne = 4;

    /// <summary>
    /// The number of a queue that stays empty. It is odd, because odd-numbered queues use blocking pops.
    /// </summary>
    private const int IdleQueue = 1_000_001;

    /// <summary>The timeout of a blocking pop, well below the client's request timeout.</summary>
    private static readonly TimeSpan Wait = TimeSpan.FromSeconds(0.2);
    private static readonly string WaitSeconds = Wait.TotalSeconds.ToString(CultureInfo.InvariantCulture);
    private static readonly ImmutableArray<string> DrainCommands = ["EXEC", "MULTI", "LRANGE", "DEL"];

    private readonly HotKeys _keys = new(tools.Random.Fork()) { MaxUses = UsesOfKey };
    private readonly HotKeys _sortedKeys = new(tools.Random.Fork()) { MaxUses = UsesOfKey };
    private bool _hasBlockingPop = true;
    private bool _hasSortedQueues = true;

    public override ImmutableArray<IChecker> Checkers { get; } = [new ModelChecker(Kind.Name, "queue")];

    public override ImmutableArray<Witness> Witnesses =>
    [
        Witness.Succeeded("LPUSH"),
        Witness.Succeeded("RPOP"),
        Witness.Optional("RPUSH"),
        Witness.Succeeded(DrainCommands) with { IsFinal = true },
        Witness.Blocked(["BLPOP"], Wait, Of(FunctionName.Dequeue, IdleQueue), value => value.IsNil) with { HasAlternative = true },
        Witness.Blocked(SortedQueue.Commands, Wait, Sorted(FunctionName.Dequeue, IdleQueue), value => value.IsNil),
        Witness.Optional("ZADD", "BZPOPMIN", "ZPOPMIN") with { IsAbsentFromEarlyRuns = true },
        Witness.Optional("ZPOPMIN", "BZPOPMIN", "ZADD") with { IsAbsentFromEarlyRuns = true, IsFinal = true },
    ];

    public override ImmutableArray<string> OptionalCommands => ["BLPOP", "BZPOPMIN", "ZPOPMIN"];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => invocation.Function switch
    {
        _ when SortedQueue.Has(invocation) => [SortedQueue.CommandOf(invocation)],
        FunctionName.Enqueue => [PopsFromHead(invocation) ? "RPUSH" : "LPUSH"],
        FunctionName.Dequeue when PopsFromHead(invocation) => [_hasBlockingPop ? "BLPOP" : "LPOP"],
        FunctionName.Dequeue => ["RPOP"],
        _ => DrainCommands,
    };

    public override void Omit(string command)
    {
        _hasBlockingPop &= command != "BLPOP";
        _hasSortedQueues &= !SortedQueue.Commands.Contains(command);
    }

    public override Invocation Next(OperationSlot slot)
    {
        var enqueues = tools.Random.NextBoolean();
        if (!_hasSortedQueues || tools.Random.Next(OperationsPerSortedOne) > 0)
            return enqueues ? Probe(slot) : Of(FunctionName.Dequeue, _keys.Next());
        return enqueues
            ? Sorted(FunctionName.Enqueue, _sortedKeys.Next()) with { Value = OperationValue.Of(slot.Index) }
            : Sorted(FunctionName.Dequeue, _sortedKeys.Next());
    }

    public override Invocation Probe(OperationSlot slot)
    {
        var key = _keys.Next();
        return Of(FunctionName.Enqueue, key) with { Value = OperationValue.Of(tools.Value(slot, key)) };
    }

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info)
            (SortedQueue.Has(invocation) ? _sortedKeys : _keys).AddUnknown(KeySpace.Number(invocation.Key!));
    }

    public override ImmutableArray<Invocation> ReadEverything() =>
    [
        .. Enumerable.Range(0, _keys.Count).Select(key => Of(FunctionName.Drain, key)),
        .. Enumerable.Range(0, _hasSortedQueues ? _sortedKeys.Count : 0).Select(key => Sorted(FunctionName.Drain, key)),
    ];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken) => invocation.Function switch
    {
        _ when SortedQueue.Has(invocation) => SortedQueue.InvokeAsync(session, invocation, WaitSeconds, cancellationToken),
        FunctionName.Enqueue => session.SendAsync(
            invocation,
            RedisAccess.Write,
            RespCommand.Of(PopsFromHead(invocation) ? "RPUSH" : "LPUSH", invocation.Key!, invocation.Value.Text!),
            reply => reply.Kind == RespKind.Integer ? invocation.Value : null,
            cancellationToken),
        FunctionName.Dequeue when PopsFromHead(invocation) && _hasBlockingPop =>
            session.SendAsync(
                invocation,
                RedisAccess.Write,
                RespCommand.Of("BLPOP", invocation.Key!, WaitSeconds),
                Popped,
                cancellationToken),
        FunctionName.Dequeue when PopsFromHead(invocation) => session.SendAsync(invocation, RedisAccess.Write, RespCommand.Of("LPOP", invocation.Key!), Replies.Text, cancellationToken),
        FunctionName.Dequeue => session.SendAsync(invocation, RedisAccess.Write, RespCommand.Of("RPOP", invocation.Key!), Replies.Text, cancellationToken),
        FunctionName.Drain => session.TransactAsync(
            invocation,
            RedisAccess.Write,
            [RespCommand.Of("LRANGE", invocation.Key!, "0", "-1"), RespCommand.Of("DEL", invocation.Key!)],
            replies => Drained(replies, PopsFromHead(invocation)),
            cancellationToken),
        _ => throw Unknown(invocation),
    };

    /// <summary>
    /// Checks whether a queue is pushed at the tail and popped at the head, as odd-numbered ones are.
    /// </summary>
    private static bool PopsFromHead(Invocation invocation) => KeySpace.Number(invocation.Key!) % 2 == 1;

    private static OperationValue? Drained(RespReply replies, bool isTurned)
    {
        if (Replies.Texts(replies.Items[0]) is not { } list || replies.Items[1].Kind != RespKind.Integer)
            return null;
        return isTurned ? list : OperationValue.Of([.. list.Items!.Value.Reverse()]);
    }

    /// <summary>Extracts the item from a BLPOP reply: nil on timeout, or null if malformed.</summary>
    private static OperationValue? Popped(RespReply reply) => reply switch
    {
        { IsNil: true } => OperationValue.Nil,
        { Kind: RespKind.Array, Items: [_, var item] } => Replies.Text(item),
        _ => null,
    };

    private Invocation Sorted(string function, int key) => new(function, tools.Keys.Name(key) + SortedQueue.Suffix, OperationValue.Nil);

    private Invocation Of(string function, int key) => new(function, tools.Keys.Name(key), OperationValue.Nil);
}
