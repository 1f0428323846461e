using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Consistency.Services;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.DynamoModel;

/// <summary>
/// A workload of secondary index, batch and scan requests, checked against the <c>dynamodb</c> model. Clients share
/// partitions but scan only their private tables, since a scan sees a whole table.
/// </summary>
internal sealed class DynamoTablesWorkload(WorkloadTools tools) : ServiceWorkload(
    Kind.Name, ServiceHistory.DynamoModel, new Generations(tools.Keys, tools.Random.Fork()) { MaxUndecided = 3 })
{
    public static readonly WorkloadKind Kind = new(
        "dynamodb-tables",
        'g',
        "DynamoDB: secondary indexes with canaries in their keys, batches and scans, checked against a model.",
        tools => new DynamoTablesWorkload(tools))
    {
        Stores = CanaryType.Conditional,
        IsUsual = false,
        NeedsPlainKeys = true,
        Protocol = "dynamodb",
    };

    private const string Table = "jepsen-indexed";

    /// <summary>
    /// The command name of DynamoDB's Scan. It must differ from Redis's SCAN, because known issues match names
    /// case-insensitively.
    /// </summary>
    private const string Scan = "Scan of a table";

    public override ImmutableArray<Witness> Witnesses =>
    [
        OnSharedKeys("PutItem"),
        OnSharedKeys("UpdateItem"),
        OnSharedKeys("DeleteItem"),
        OnSharedKeys("BatchWriteItem"),
        Replied("Query", "\"r\"", "no item was read through an index") with
        {
            Applies = invocation => Generations.IsShared(invocation)
                && invocation.Value[0][1].Text!.Contains("IndexName", StringComparison.Ordinal),
        },
        Witness.Succeeded(Scan, "CreateTable", "DeleteTable") with { Generate = Sequence },
    ];

    public override ImmutableArray<string> CommandsOf(Invocation invocation) =>
        [.. base.CommandsOf(invocation).Select(name => name == "Scan" ? Scan : name)];

    public override Invocation Next(OperationSlot slot) => tools.Random.Next(100) switch
    {
        < 42 => Shared(slot, FunctionName.Read, Groups.NextToRead(), requests => requests.Query()),
        < 92 => Shared(slot, ServiceHistory.Request, Groups.Next(), requests => requests.Write()),
        _ => Sequence(slot),
    };

    public override Invocation Probe(OperationSlot slot) =>
        Shared(slot, ServiceHistory.Request, Groups.Next(), requests => requests.Put());

    public override async Task<string?> PrepareAsync(INode node, CancellationToken cancellationToken)
    {
        var api = new DynamoApi(node.Dynamo, PrepareLimit);
        return (await api.CreateTableAsync(TableRequests.Create(Table, "ALL"), cancellationToken)).Error;
    }

    /// <summary>
    /// Returns the history key for a canary value. Canaries in a secondary index's key attribute get
    /// <c>GROUP.index-key</c>, so that their leaks can be told apart.
    /// </summary>
    protected override string? KeyOf(string? group, JsonNode text) =>
        text.Parent is { Parent: JsonObject } attribute && attribute.GetPropertyName() is "r" or ":r"
            ? $"{group}.index-key"
            : group;

    public override Request? FindSetup(Request first) => TableRequests.Create(Table, "ALL");

    protected override IServiceApi Connect(INode node, TimeSpan limit) => new DynamoApi(node.Dynamo, limit);

    protected override IEnumerable<Request> ReadAll(string group) =>
        [TableRequests.QueryAll(Table, group, byIndex: false), TableRequests.QueryAll(Table, group, byIndex: true)];

    private Invocation Shared(
        OperationSlot slot, string function, string group, Func<TableRequests, Request> draw) =>
        ServiceSteps.Invoke(function, group, draw(new TableRequests(tools, slot, Table, group)));

    private Invocation Sequence(OperationSlot slot)
    {
        var group = Groups.Private(slot);
        var requests = new TableRequests(tools, slot, $"jepsen-{group.Replace('.', '-')}", group);
        return ServiceSteps.Invoke(ServiceHistory.Sequence, group, requests.UseOwnTable());
    }
}
