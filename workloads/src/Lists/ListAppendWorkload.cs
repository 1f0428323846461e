using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Lists;

/// <summary>
/// Elle's list-append workload on Redis lists. Transactions of more than one operation use MULTI and EXEC.
/// </summary>
internal sealed class ListAppendWorkload(WorkloadTools tools) : RedisWorkload
{
    public static readonly WorkloadKind Kind = new("list-append", 'l', "Transactions (MULTI, EXEC) that append to lists (RPUSH) and read them (LRANGE).", tools => new ListAppendWorkload(tools))
    {
        Stores = CanaryType.ListItem,
    };

    internal static readonly WorkloadKind LongKind = new(
        "long-lists",
        't',
        "Like list-append, with two appends to one key in a transaction, and lists of about 250 elements.",
        tools => new ListAppendWorkload(tools, "long-lists"))
    {
        Stores = CanaryType.ListItem,
        IsUsual = false,
    };

    private const int MostSteps = 4;

    /// <summary>
    /// The maximum operations per key. Lists are kept short because each read returns the whole list.
    /// </summary>
    private const int UsesOfKey = 60, UsesOfLongKey = 500;

    private readonly HotKeys _keys = new(tools.Random.Fork()) { MaxUses = UsesOfKey };

    private readonly bool _appendsTwice;

    private ListAppendWorkload(WorkloadTools tools, string name)
        : this(tools)
    {
        _keys = new HotKeys(tools.Random.Fork()) { MaxUses = UsesOfLongKey };
        _appendsTwice = true;
        Checkers = [new TransactionChecker(TransactionModel.ListAppend) { Name = name }];
        Witnesses = Witnesses.Add(Witness.Succeeded("EXEC", "MULTI") with
        {
            Absence = "no transaction appended to a list twice",
            Applies = invocation => invocation.Value.Items!.Value
                .Where(step => !ReadingCalls.IsRead(step))
                .CountBy(step => step[1])
                .Any(list => list.Value > 1),
        });
    }

    public override ImmutableArray<IChecker> Checkers { get; } = [new TransactionChecker(TransactionModel.ListAppend)];

    public override ImmutableArray<Witness> Witnesses { get; } =
    [
        Witness.Succeeded("RPUSH"),
        Witness.Succeeded("LRANGE"),
        Witness.Optional("EXEC", "MULTI") with { Applies = invocation => !OnlyReads(invocation) },
    ];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
    [
        .. invocation.Value.Count > 1 ? ["EXEC", "MULTI"] : ImmutableArray<string>.Empty,
        .. invocation.Value.Items!.Value.Select(step => ReadingCalls.IsRead(step) ? "LRANGE" : "RPUSH").Distinct(),
    ];

    public override Invocation Next(OperationSlot slot)
    {
        var steps = new OperationValue[1 + tools.Random.Next(MostSteps)];
        var appended = new HashSet<int>();
        for (var i = 0; i < steps.Length; i++)
        {
            var key = _keys.Next();
            steps[i] = !tools.Random.NextBoolean() ? Read(key)
                : appended.Add(key) ? Append(slot, key)
                : _appendsTwice ? Append(slot, key, number: -i)
                : Read(key);
        }

        return Transaction(steps);
    }

    public override Invocation Probe(OperationSlot slot) => Transaction(Append(slot, _keys.Next()));

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type != OperationType.Info || OnlyReads(invocation))
            return;
        for (var i = 0; i < invocation.Value.Count; i++)
            _keys.AddUnknown(KeySpace.Number(invocation.Value[i][1].Text!));
    }

    public override bool IsPlainRead(Invocation invocation) => invocation.Value.Count == 1 && OnlyReads(invocation);

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(key => Transaction(Read(key)))];

    public override Task<Completion> InvokeAsync(RedisSession session, Invocation invocation, CancellationToken cancellationToken)
    {
        var steps = invocation.Value.Items!.Value;
        var access = OnlyReads(invocation) ? RedisAccess.Read : RedisAccess.Write;
        return steps is [var step]
            ? session.SendAsync(invocation, access, Command(step), reply => Results(steps, [reply]), cancellationToken)
            : session.TransactAsync(invocation, access, [.. steps.Select(Command)], replies => Results(steps, replies.Items), cancellationToken);
    }

    private static Invocation Transaction(params ReadOnlySpan<OperationValue> steps) => new(FunctionName.Txn, Key: null, OperationValue.Of(steps));

    /// <summary>
    /// Creates an append with a unique value. A second append to the same key in a transaction needs a distinct
    /// <c>number</c>.
    /// </summary>
    private OperationValue Append(OperationSlot slot, int key, int? number = null) => OperationValue.Of(
        OperationValue.Of("append"),
        OperationValue.Of(tools.Keys.Name(key)),
        OperationValue.Of(tools.Value(slot, number ?? key)));

    private OperationValue Read(int key) => OperationValue.Of(OperationValue.Of("r"), OperationValue.Of(tools.Keys.Name(key)), OperationValue.Nil);

    private static RespCommand Command(OperationValue step) =>
        ReadingCalls.IsRead(step) ? RespCommand.Of("LRANGE", step[1].Text!, "0", "-1") : RespCommand.Of("RPUSH", step[1].Text!, step[2].Text!);

    /// <summary>Fills a transaction's reads from its replies. Returns null if a reply has the wrong type.</summary>
    private static OperationValue? Results(ImmutableArray<OperationValue> steps, ImmutableArray<RespReply> replies)
    {
        var results = new OperationValue[steps.Length];
        for (var i = 0; i < results.Length; i++)
        {
            if (!ReadingCalls.IsRead(steps[i]) && replies[i].Kind == RespKind.Integer)
                results[i] = steps[i];
            else if (ReadingCalls.IsRead(steps[i]) && Replies.Texts(replies[i]) is { } list)
                results[i] = OperationValue.Of(steps[i][0], steps[i][1], list);
            else
                return null;
        }

        return OperationValue.Of(results);
    }
}
