using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.Dynamo;

/// <summary>
/// Elle's list-append workload on DynamoDB items, using single-item requests and read-only or write-only transactions.
/// </summary>
internal sealed class DynamoWorkload(WorkloadTools tools) : SeparateWorkload
{
    public static readonly WorkloadKind Kind = new(
        "dynamodb", 'd', "DynamoDB: transactions that append to lists in items (UpdateItem, TransactWriteItems) or read them (GetItem, TransactGetItems).", tools => new DynamoWorkload(tools))
    {
        Stores = CanaryType.ListItem,
        IsUsual = false,
        Protocol = "dynamodb",
    };

    private const int MostItems = 4;

    /// <summary>
    /// The maximum operations per key. Lists are kept short because every update rewrites the whole item.
    /// </summary>
    private const int UsesOfKey = 60;

    private readonly HotKeys _keys = new(tools.Random.Fork()) { MaxUses = UsesOfKey };

    public override ImmutableArray<IChecker> Checkers { get; } = [new TransactionChecker(TransactionModel.ListAppend) { Name = Kind.Name }];

    public override ImmutableArray<Witness> Witnesses { get; } =
    [
        Witness.Succeeded("UpdateItem"),
        Witness.Succeeded("GetItem"),
        Witness.Optional("TransactWriteItems"),
        Witness.Optional("TransactGetItems"),
    ];

    public override ImmutableArray<string> RequiredCommands => base.RequiredCommands.Add("CreateTable");

    public override ImmutableArray<string> CommandsOf(Invocation invocation) => (OnlyReads(invocation), invocation.Value.Count) switch
    {
        (true, 1) => ["GetItem"],
        (true, _) => ["TransactGetItems"],
        (false, 1) => ["UpdateItem"],
        (false, _) => ["TransactWriteItems"],
    };

    public override Invocation Next(OperationSlot slot)
    {
        var reads = tools.Random.NextBoolean();
        var keys = Enumerable.Range(0, 1 + tools.Random.Next(MostItems)).Select(_ => _keys.Next()).Distinct();
        return Transaction([.. keys.Select(key => reads ? Read(key) : Append(slot, key))]);
    }

    public override Invocation Probe(OperationSlot slot) => Transaction(Append(slot, _keys.Next()));

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type != OperationType.Info || OnlyReads(invocation))
            return;
        for (var i = 0; i < invocation.Value.Count; i++)
            _keys.AddUnknown(KeySpace.Number(invocation.Value[i][1].Text!));
    }

    public override ImmutableArray<Invocation> ReadEverything() => [.. Enumerable.Range(0, _keys.Count).Select(key => Transaction(Read(key)))];

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken)
    {
        await using var table = new DynamoTable(node.Dynamo, PrepareLimit) { Groups = node.GroupAdmins.Count };
        return (await table.CreateAsync(cancellationToken)).Error;
    }

    public override IClient Open(INode node, TimeSpan limit) =>
        new ItemClient(new DynamoTable(node.Dynamo, limit) { Groups = node.GroupAdmins.Count });

    private static Invocation Transaction(params ReadOnlySpan<OperationValue> steps) => new(FunctionName.Txn, Key: null, OperationValue.Of(steps));

    private OperationValue Append(OperationSlot slot, int key) =>
        OperationValue.Of(OperationValue.Of("append"), OperationValue.Of(tools.Keys.Name(key)), OperationValue.Of(tools.Value(slot, key)));

    private OperationValue Read(int key) => OperationValue.Of(OperationValue.Of("r"), OperationValue.Of(tools.Keys.Name(key)), OperationValue.Nil);
}
