using System.Collections.Immutable;
using System.Net;
using Amazon.DynamoDBv2;
using Amazon.DynamoDBv2.Model;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Workloads.Aws;
using Elastickv.Jepsen.Workloads.Mixes;

namespace Elastickv.Jepsen.Workloads.Dynamo;

/// <summary>Accesses a node's list-append table through the AWS SDK, without retries.</summary>
/// <param name="limit">The request timeout.</param>
internal sealed class DynamoTable(IPEndPoint server, TimeSpan limit) : IItemTable
{
    private const string Key = "k", List = "l";
    private const string Append = $"SET {List} = list_append(if_not_exists({List}, :none), :new)";

    private readonly AmazonDynamoDBClient _client = AwsClients.Create((credentials, config) => new AmazonDynamoDBClient(credentials, config), new AmazonDynamoDBConfig(), server, limit);

    /// <summary>The number of Raft groups. Each has one table, and items are distributed among them.</summary>
    public int Groups { get; init; } = 1;

    /// <summary>Always true, because each request obtains its own connection.</summary>
    public bool IsUsable => true;

    /// <summary>Creates each Raft group's table if it does not exist.</summary>
    public async Task<ItemAnswer> CreateAsync(CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(
            Enumerable.Range(1, Groups).Select(group => CreateAsync(ShardLayout.Table(group), cancellationToken)));
        return answers.FirstOrDefault(answer => answer.Error is not null, answers[0]);
    }

    private Task<ItemAnswer> CreateAsync(string table, CancellationToken cancellationToken) =>
        SendAsync(isRead: false, async stop =>
    {
        try
        {
            await _client.CreateTableAsync(
                new CreateTableRequest
                {
                    TableName = table,
                    KeySchema = [new KeySchemaElement(Key, KeyType.HASH)],
                    AttributeDefinitions = [new AttributeDefinition(Key, ScalarAttributeType.S)],
                    BillingMode = BillingMode.PAY_PER_REQUEST,
                },
                stop);
        }
        catch (ResourceInUseException)
        {
            // An earlier attempt created the table, but its reply was lost.
        }

        return [];
    }, cancellationToken);

    public Task<ItemAnswer> AppendAsync(ImmutableArray<KeyValuePair<string, string>> values, CancellationToken cancellationToken) => SendAsync(isRead: false, async stop =>
    {
        if (values is [var (key, value)])
            await _client.UpdateItemAsync(new UpdateItemRequest
            {
                TableName = TableOf(key),
                Key = KeyOf(key),
                UpdateExpression = Append,
                ExpressionAttributeValues = Values(value),
            }, stop);
        else
            await _client.TransactWriteItemsAsync(new TransactWriteItemsRequest { TransactItems = [.. values.Select(one => new TransactWriteItem { Update = Update(one.Key, one.Value) })] }, stop);
        return [];
    }, cancellationToken);

    public Task<ItemAnswer> ReadAsync(ImmutableArray<string> keys, CancellationToken cancellationToken) => SendAsync(isRead: true, async stop =>
    {
        if (keys is [var key])
            return [ListIn((await _client.GetItemAsync(
                new GetItemRequest { TableName = TableOf(key), Key = KeyOf(key), ConsistentRead = true }, stop)).Item)];
        var gets = keys.Select(it => new TransactGetItem { Get = new() { TableName = TableOf(it), Key = KeyOf(it) } });
        var request = new TransactGetItemsRequest { TransactItems = [.. gets] };
        return [.. (await _client.TransactGetItemsAsync(request, stop)).Responses.Select(response => ListIn(response.Item))];
    }, cancellationToken);

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return ValueTask.CompletedTask;
    }

    private string TableOf(string key) => ShardLayout.Table(Groups == 1 ? 1 : 1 + (KeySpace.Number(key) % Groups));

    private Update Update(string key, string value) => new()
    {
        TableName = TableOf(key),
        Key = KeyOf(key),
        UpdateExpression = Append,
        ExpressionAttributeValues = Values(value),
    };

    private static Dictionary<string, AttributeValue> KeyOf(string key) => new(StringComparer.Ordinal) { [Key] = new AttributeValue(key) };

    private static Dictionary<string, AttributeValue> Values(string value) => new(StringComparer.Ordinal)
    {
        [":none"] = new AttributeValue { L = [], IsLSet = true },
        [":new"] = new AttributeValue { L = [new AttributeValue(value)] },
    };

    private static ImmutableArray<string> ListIn(Dictionary<string, AttributeValue>? item) =>
        item is not null && item.TryGetValue(List, out var list) ? [.. list.L.Select(value => value.S)] : [];

    private Task<ItemAnswer> SendAsync(bool isRead, Func<CancellationToken, Task<ImmutableArray<ImmutableArray<string>>>> ask, CancellationToken cancellationToken) => AwsCall.SendAsync(
        limit,
        async stop => new ItemAnswer(OperationType.Ok, null, await ask(stop)),
        error => new ItemAnswer(JsonOutcome.Of(error, isRead), AwsCall.Describe(error), [])
        {
            Failure = AwsCall.Classify(error),
        },
        cancellationToken);
}
