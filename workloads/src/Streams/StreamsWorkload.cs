using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Streams;

/// <summary>
/// A workload that checks Redis streams as append-only lists ordered by entry ID. A non-increasing ID appears as an
/// insertion before other entries. Some reads, recorded as <c>[r x3 "wait"]</c>, also block for the next entry.
/// </summary>
internal sealed class StreamsWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new(
        "streams",
        'x',
        "Streams: appends (XADD), full reads (XRANGE) and blocking reads (XREAD BLOCK).",
        tools => new StreamsWorkload(tools))
    {
        Stores = CanaryType.StreamEntry,
    };

    private const int UsesOfKey = 60;
    private const string Field = "v";
    private const string WaitMark = "wait";
    private const int ReadsPerBlockingRead = 2;

    /// <summary>The key number of a stream that is never written.</summary>
    private const int IdleStream = 1_000_000;

    /// <summary>The XREAD BLOCK timeout, which is far below the request timeout.</summary>
    private static readonly TimeSpan Wait = TimeSpan.FromMilliseconds(200);

    private readonly HotKeys _keys = new(tools.Random.Fork()) { MaxUses = UsesOfKey };
    private bool _hasBlockingReads = true;

    public override ImmutableArray<IChecker> Checkers { get; } = [new TransactionChecker(TransactionModel.ListAppend) { Name = Kind.Name }];

    public override ImmutableArray<Witness> Witnesses =>
    [
        Witness.Succeeded("XADD"),
        Witness.Succeeded("XRANGE"),
        Witness.Blocked(["XREAD"], Wait, Tail(IdleStream), value => value.Count == 1 && value[0][2].Count <= 0),
    ];

    public override ImmutableArray<string> OptionalCommands => ["XREAD"];

    public override ImmutableArray<RespCommand> Needs => [RespCommand.Of("XLEN", tools.Keys.Name(0))];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
        IsTail(invocation) ? ["XREAD", "XRANGE"] : [OnlyReads(invocation) ? "XRANGE" : "XADD"];

    public override void Omit(string command) => _hasBlockingReads &= command != "XREAD";

    public override Invocation Next(OperationSlot slot)
    {
        if (tools.Random.NextBoolean())
            return Probe(slot);
        return _hasBlockingReads && tools.Random.Next(ReadsPerBlockingRead) == 0 ? Tail(_keys.Next()) : Read(_keys.Next());
    }

    public override Invocation Probe(OperationSlot slot)
    {
        var key = _keys.Next();
        return Of("append", key, OperationValue.Of(tools.Value(slot, key)));
    }

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type == OperationType.Info && !OnlyReads(invocation))
            _keys.AddUnknown(KeySpace.Number(invocation.Value[0][1].Text!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(Read)];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken)
    {
        var step = invocation.Value[0];
        if (IsTail(invocation))
            return TailAsync(session, invocation, cancellationToken);
        return ReadingCalls.IsRead(step)
            ? session.SendAsync(
                invocation,
                RedisAccess.Read,
                RespCommand.Of("XRANGE", step[1].Text!, "-", "+"),
                reply => Entries(reply) is { } entries ? OperationValue.Of([OperationValue.Of(step[0], step[1], entries)]) : null,
                cancellationToken)
            : session.SendAsync(
                invocation,
                RedisAccess.Write,
                RespCommand.Of("XADD", step[1].Text!, "*", Field, step[2].Text!),
                reply => reply is { Kind: RespKind.Bulk, IsNil: false } ? invocation.Value : null,
                cancellationToken);
    }

    private static bool IsTail(Invocation invocation) => invocation.Value[0][2].Text == WaitMark;

    /// <summary>
    /// Reads a stream, waits for later entries, and combines both replies into one snapshot. Like most applications, it
    /// sends no COUNT.
    /// </summary>
    private static async Task<Completion> TailAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken)
    {
        var step = invocation.Value[0];
        var lastId = "0-0";
        var known = await session.SendAsync(
            invocation, RedisAccess.Read, RespCommand.Of("XRANGE", step[1].Text!, "-", "+"), KnownEntries, cancellationToken);
        if (known.Type != OperationType.Ok)
            return known;
        var wait = Wait.TotalMilliseconds.ToString(CultureInfo.InvariantCulture);
        var read = RespCommand.Of("XREAD", "BLOCK", wait, "STREAMS", step[1].Text!, lastId);
        return await session.SendAsync(invocation, RedisAccess.Read, read, AllEntries, cancellationToken);

        OperationValue? KnownEntries(RespReply reply)
        {
            if (reply.Items is [.., { Items: [{ Text: { } id }, _] }])
                lastId = id;
            return Entries(reply);
        }

        OperationValue? AllEntries(RespReply reply)
        {
            var added = reply switch
            {
                { IsNil: true } => RespReply.Array([]),
                { Items: [{ Items: [_, var entries] }] } => entries,
                _ => null,
            };
            if (added is null || Entries(added) is not { } later)
                return null;
            var all = OperationValue.Of([.. known.Value.Items!.Value, .. later.Items!.Value]);
            return OperationValue.Of([OperationValue.Of(step[0], step[1], all)]);
        }
    }

    /// <summary>
    /// Extracts the values from stream entries of the form <c>[id [field value]]</c>. Returns null if the reply is
    /// malformed.
    /// </summary>
    private static OperationValue? Entries(RespReply reply)
    {
        if (reply.Kind != RespKind.Array || reply.IsNil)
            return null;
        var values = new OperationValue[reply.Items.Length];
        for (var i = 0; i < values.Length; i++)
        {
            if (reply.Items[i].Items is not [_, { Items: [{ Text: Field }, { Text: { } value }] }])
                return null;
            values[i] = OperationValue.Of(value);
        }

        return OperationValue.Of(values);
    }

    private Invocation Read(int key) => Of("r", key, OperationValue.Nil);

    private Invocation Tail(int key) => Of("r", key, OperationValue.Of(WaitMark));

    private Invocation Of(string step, int key, OperationValue value) =>
        new(FunctionName.Txn, Key: null, OperationValue.Of([OperationValue.Of(OperationValue.Of(step), OperationValue.Of(tools.Keys.Name(key)), value)]));
}
