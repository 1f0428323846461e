using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Mixes.Collisions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>
/// A workload of generated DynamoDB requests, checked per partition against the <c>dynamodb</c> model.
/// </summary>
internal sealed class DynamoModelWorkload(WorkloadTools tools)
    : ServiceWorkload(Kind.Name, ServiceHistory.DynamoModel, new Generations(tools.Keys, tools.Random.Fork()))
{
    public static readonly WorkloadKind Kind = new(
        "dynamodb-model",
        'i',
        "DynamoDB: generated writes, conditions, transactions and queries on all value types, checked against a model.",
        tools => new DynamoModelWorkload(tools))
    {
        Stores = CanaryType.Conditional,
        IsUsual = false,
        NeedsPlainKeys = true,
        Protocol = "dynamodb",
    };

    private const int PrivateWrites = 5;

    public override ImmutableArray<Witness> Witnesses =>
    [
        OnSharedKeys("PutItem"),
        OnSharedKeys("UpdateItem"),
        OnSharedKeys("DeleteItem"),
        OnSharedKeys("GetItem"),
        OnSharedKeys("Query"),
        OnSharedKeys("TransactGetItems"),
        Replied("UpdateItem", "ConditionalCheckFailed", "no condition failed"),
        Replied("TransactWriteItems", "{}", "no transaction committed") with { Applies = Generations.IsShared },
        Replied("TransactWriteItems", "TransactionCanceled", "no transaction was cancelled"),
        Replied("Query", "\"ofBS\"", "no item with all ten value types was read back") with
        {
            Generate = slot => Sequence(slot, hasAllTypes: true),
        },
    ];

    public override ImmutableArray<string> RequiredCommands => base.RequiredCommands.Add("CreateTable");

    internal override CollisionTable Collisions => DynamoCollisions.Table;

    public override Invocation Next(OperationSlot slot) => tools.Random.Next(100) switch
    {
        < 40 => Shared(slot, FunctionName.Read, Groups.NextToRead(), requests => requests.Read()),
        < 88 => Shared(slot, ServiceHistory.Request, Groups.Next(), requests => requests.Write()),
        _ => Sequence(slot, hasAllTypes: tools.Random.Next(8) == 0),
    };

    public override Invocation Probe(OperationSlot slot) =>
        Shared(slot, ServiceHistory.Request, Groups.Next(), requests => requests.Put());

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken) =>
        (await new DynamoApi(node.Dynamo, PrepareLimit).CreateTableAsync(cancellationToken)).Error;

    public override Request? FindSetup(Request first) => DynamoApi.Creation;

    protected override IServiceApi Connect(INode node, TimeSpan limit) => new DynamoApi(node.Dynamo, limit);

    protected override IEnumerable<Request> ReadAll(string group) => [ItemRequests.QueryAll(group)];

    private Invocation Shared(
        OperationSlot slot, string function, string group, Func<ItemRequests, Request> draw) =>
        ServiceSteps.Invoke(function, group, draw(new ItemRequests(tools, slot, group)));

    /// <summary>
    /// Generates a sequence on a private partition, with a read after each write. Some writes are repeated, especially
    /// those with an idempotency token.
    /// </summary>
    private Invocation Sequence(OperationSlot slot, bool hasAllTypes)
    {
        var group = Groups.Private(slot);
        var requests = new ItemRequests(tools, slot, group) { IsPrivate = true };
        List<Request> writes = [hasAllTypes ? requests.PutAllTypes() : requests.Write()];
        while (writes.Count < PrivateWrites)
        {
            var retries = tools.Random.Next(6) < (writes[^1].ParseJson().ContainsKey("ClientRequestToken") ? 4 : 1);
            writes.Add(retries ? writes[^1] : requests.Write());
        }

        return ServiceSteps.Invoke(
            ServiceHistory.Sequence,
            group,
            [.. writes.SelectMany(write => new[] { write, ItemRequests.QueryAll(group) }), requests.Read()]);
    }
}
