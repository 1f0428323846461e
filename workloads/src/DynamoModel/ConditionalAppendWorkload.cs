using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Transactions;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>Elle's list-append with reads and appends in one transaction; see <see cref="OptimisticClient"/>.</summary>
internal sealed class ConditionalAppendWorkload(WorkloadTools tools) : SeparateWorkload
{
    public static readonly WorkloadKind Kind = new(
        "dynamodb-conditional",
        'a',
        "DynamoDB: transactions that read lists and then append on the condition that none has changed.",
        tools => new ConditionalAppendWorkload(tools))
    {
        Stores = CanaryType.ListItem,
        IsUsual = false,
        Protocol = "dynamodb",
    };

    private const int MostSteps = 4;

    private readonly HotKeys _keys = new(tools.Random.Fork());

    public override ImmutableArray<IChecker> Checkers { get; } =
        [new TransactionChecker(TransactionModel.ListAppend) { Name = Kind.Name }];

    public override ImmutableArray<Witness> Witnesses { get; } =
    [
        Witness.Succeeded(OptimisticClient.Get),
        Witness.Succeeded(OptimisticClient.Write) with
        {
            Absence = "no transaction that both reads and appends committed",
            Applies = invocation => invocation.Value.Items!.Value.Any(step => ReadingCalls.IsRead(step)),
        },
    ];

    public override ImmutableArray<string> RequiredCommands => base.RequiredCommands.Add("CreateTable");

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
        OnlyReads(invocation) ? [OptimisticClient.Get] : [OptimisticClient.Write, OptimisticClient.Get];

    public override Invocation Next(OperationSlot slot) => Transaction(
    [
        .. Enumerable.Range(0, 1 + tools.Random.Next(MostSteps))
            .Select(number => tools.Random.NextBoolean() ? Append(slot, number) : Read(_keys.Next())),
    ]);

    public override Invocation Probe(OperationSlot slot) => Transaction(Append(slot, 0));

    public override void Completed(Invocation invocation, Completion completion)
    {
        if (completion.Type != OperationType.Info || OnlyReads(invocation))
            return;
        foreach (var step in invocation.Value.Items!.Value)
            _keys.AddUnknown(KeySpace.Number(step[1].Text!));
    }

    public override ImmutableArray<Invocation> ReadEverything() =>
        [.. Enumerable.Range(0, _keys.Count).Select(key => Transaction(Read(key)))];

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken) =>
        (await new DynamoApi(node.Dynamo, PrepareLimit).CreateTableAsync(cancellationToken)).Error;

    public override IClient Open(INode node, TimeSpan limit) => new OptimisticClient(new DynamoApi(node.Dynamo, limit));

    private static Invocation Transaction(params ReadOnlySpan<OperationValue> steps) =>
        new(FunctionName.Txn, Key: null, OperationValue.Of(steps));

    private OperationValue Append(OperationSlot slot, int number) =>
        Step("append", _keys.Next(), OperationValue.Of(tools.Value(slot, number)));

    private OperationValue Read(int key) => Step("r", key, OperationValue.Nil);

    private OperationValue Step(string function, int key, OperationValue value) =>
        OperationValue.Of(OperationValue.Of(function), OperationValue.Of(tools.Keys.Name(key)), value);
}
