using Amazon.DynamoDBv2;
using Amazon.DynamoDBv2.Model;
using Elastickv.Node.Consensus;
using Elastickv.Node.Redis;
using Elastickv.Node.Tests.Redis;

namespace Elastickv.Node.Tests.Dynamo;

public sealed class DynamoServerTests
{
    private DynamoFixture _node = null!;

    [SetUp]
    public async Task Start() => _node = await DynamoFixture.StartAsync();

    [TearDown]
    public async Task Stop() => await _node.DisposeAsync();

    [Test]
    public async Task Add_and_delete_change_numbers_and_sets()
    {
        var two = (":n", new AttributeValue { N = "2" });
        var both = (":s", new AttributeValue { SS = ["b", "a"] });
        await _node.UpdateAsync("x", "ADD c :n, t :s", two, both);

        var one = await _node.UpdateAsync("x", "ADD c :n DELETE t :s", two, (":s", new AttributeValue { SS = ["a"] }));
        var none = await _node.UpdateAsync("x", "DELETE t :s", both);

        Assert.That((one.Attributes["c"].N, one.Attributes["t"].SS.Single()), Is.EqualTo(("4", "b")));
        Assert.That(none.Attributes.Keys, Does.Not.Contain("t"));
        await Assert.ThatAsync(() =>
            _node.UpdateAsync("x", "ADD c :s", both), Throws.Exception.Message.Contains("type"));
    }

    [Test]
    public async Task A_transaction_cannot_read_an_item_twice()
    {
        var item =
            new TransactGetItem { Get = new Get { TableName = DynamoFixture.Table, Key = DynamoFixture.Key("x") } };

        await Assert.ThatAsync(
            () => _node.Client.TransactGetItemsAsync(new TransactGetItemsRequest { TransactItems = [item, item] }),
            Throws.Exception.Message.Contains("multiple operations on one item"));
    }

    [Test]
    public async Task An_item_comes_back_with_attributes_of_all_ten_types()
    {
        var item = new Dictionary<string, AttributeValue>(DynamoFixture.Key("all"))
        {
            ["s"] = new("é \"quoted\" \ud83d\ude00"),
            ["number"] = new() { N = "-12345678901234567890.5" },
            ["b"] = new() { B = new MemoryStream([0, 1, 255]) },
            ["bool"] = new() { BOOL = false },
            ["null"] = new() { NULL = true },
            ["ss"] = new() { SS = ["b", "a"] },
            ["ns"] = new() { NS = ["1.50", "2e3"] },
            ["bs"] = new() { BS = [new MemoryStream([7])] },
            ["l"] = new() { L = [new AttributeValue("x"), new AttributeValue { N = "1" }] },
            ["m"] = new() { M = new Dictionary<string, AttributeValue> { ["inner"] = new("y") } },
        };
        await _node.Client.PutItemAsync(new PutItemRequest(DynamoFixture.Table, item));

        Dictionary<string, AttributeValue> found = (await _node.GetAsync("all"))!;

        Assert.That(found.Keys, Is.EquivalentTo(item.Keys));
        Assert.That(found["s"].S, Is.EqualTo(item["s"].S));
        Assert.That(found["number"].N, Is.EqualTo("-12345678901234567890.5"));
        Assert.That(found["b"].B.ToArray(), Is.EqualTo(new byte[] { 0, 1, 255 }));
        Assert.That(found["bool"].BOOL, Is.False);
        Assert.That(found["null"].NULL, Is.True);
        Assert.That(found["ss"].SS, Is.EquivalentTo(new[] { "a", "b" }));
        Assert.That(found["ns"].NS, Is.EquivalentTo(new[] { "1.5", "2000" }));
        Assert.That(found["bs"].BS.Single().ToArray(), Is.EqualTo(new byte[] { 7 }));
        Assert.That(found["l"].L.Select(one => one.S ?? one.N), Is.EqualTo(new[] { "x", "1" }));
        Assert.That(found["m"].M["inner"].S, Is.EqualTo("y"));
    }

    [Test]
    public async Task Tables_are_described_listed_and_deleted_with_their_items()
    {
        await _node.PutAsync("gone", 1, "v", new AttributeValue("x"));
        int before = _node.Servers.Group.Store.Count;

        Assert.That((await _node.Client.DescribeTableAsync(DynamoFixture.Table)).Table.KeySchema.Select(key => key.AttributeName), Is.EqualTo(new[] { "k", "n" }));
        Assert.That((await _node.Client.ListTablesAsync()).TableNames, Is.EqualTo(new[] { DynamoFixture.Table }));
        Assert.That(before, Is.EqualTo(2));

        await _node.Client.DeleteTableAsync(DynamoFixture.Table);

        Assert.That(_node.Servers.Group.Store.Count, Is.Zero);
        await Assert.ThatAsync(() => _node.GetAsync("gone"), Throws.TypeOf<ResourceNotFoundException>());
    }

    [Test]
    public async Task An_update_appends_counts_and_removes()
    {
        const string Append = "SET #l = list_append(if_not_exists(#l, :none), :one), c = if_not_exists(c, :zero) + :step";
        var request = new UpdateItemRequest
        {
            TableName = DynamoFixture.Table,
            Key = DynamoFixture.Key("u"),
            UpdateExpression = Append,
            ExpressionAttributeNames = new Dictionary<string, string> { ["#l"] = "list" },
            ExpressionAttributeValues = new Dictionary<string, AttributeValue>
            {
                [":none"] = new() { L = [], IsLSet = true },
                [":one"] = new() { L = [new AttributeValue("x")] },
                [":zero"] = new() { N = "0" },
                [":step"] = new() { N = "0.1" },
            },
            ReturnValues = ReturnValue.UPDATED_NEW,
        };
        await _node.Client.UpdateItemAsync(request);
        Dictionary<string, AttributeValue> updated = (await _node.Client.UpdateItemAsync(request)).Attributes;

        Assert.That(updated.Keys, Is.EquivalentTo(new[] { "list", "c" }));
        Assert.That(updated["list"].L.Select(one => one.S), Is.EqualTo(new[] { "x", "x" }));
        Assert.That(updated["c"].N, Is.EqualTo("0.2"));

        Dictionary<string, AttributeValue> rest = (await _node.UpdateAsync("u", "SET c = c - :b REMOVE list[0]", (":b", new AttributeValue { N = "1" }))).Attributes;
        Assert.That(rest["list"].L, Has.Count.EqualTo(1));
        Assert.That(rest["c"].N, Is.EqualTo("-0.8"));
    }

    [TestCase("attribute_exists(v) AND attribute_not_exists(w)", true)]
    [TestCase("attribute_not_exists(v) OR v <> :five", false)]
    [TestCase("NOT v = :five", false)]
    [TestCase("v BETWEEN :two AND :five", true)]
    [TestCase("v IN (:two, :five)", true)]
    [TestCase("v > :two AND (v < :two OR v <= :five)", true)]
    [TestCase("begins_with(t, :te) AND contains(t, :xt) AND size(t) = :four", true)]
    [TestCase("m.deep[1] = :two", true)]
    [TestCase("t = :five", false)]
    [Category("Slow")]
    public async Task A_condition_decides_whether_an_item_is_written(string condition, bool holds)
    {
        var item = new Dictionary<string, AttributeValue>(DynamoFixture.Key("c"))
        {
            ["v"] = new() { N = "5.0" },
            ["t"] = new("text"),
            ["m"] = new() { M = new Dictionary<string, AttributeValue> { ["deep"] = new() { L = [new AttributeValue("a"), new AttributeValue { N = "2" }] } } },
        };
        await _node.Client.PutItemAsync(new PutItemRequest(DynamoFixture.Table, item));
        var values = new Dictionary<string, AttributeValue>
        {
            [":two"] = new() { N = "2" },
            [":four"] = new() { N = "4" },
            [":five"] = new() { N = "5" },
            [":te"] = new("te"),
            [":xt"] = new("xt"),
        };
        var request = new DeleteItemRequest
        {
            TableName = DynamoFixture.Table,
            Key = DynamoFixture.Key("c"),
            ConditionExpression = condition,
            ExpressionAttributeValues = values.Where(value => condition.Contains(value.Key, StringComparison.Ordinal)).ToDictionary(),
        };
        if (request.ExpressionAttributeValues.Count == 0)
            request.ExpressionAttributeValues = null;

        if (holds)
            await _node.Client.DeleteItemAsync(request);
        else
            await Assert.ThatAsync(() => _node.Client.DeleteItemAsync(request), Throws.TypeOf<ConditionalCheckFailedException>());

        Assert.That(await _node.GetAsync("c"), holds ? Is.Null : Is.Not.Null);
    }

    [Test]
    public async Task A_transaction_takes_effect_as_a_whole_or_not_at_all_and_once()
    {
        TransactWriteItemsRequest Request(string token, string? condition = null) => new()
        {
            ClientRequestToken = token,
            TransactItems =
            [
                new()
                {
                    Update = new Update
                    {
                        TableName = DynamoFixture.Table,
                        Key = DynamoFixture.Key("one"),
                        UpdateExpression = "SET c = if_not_exists(c, :a) + :a",
                        ExpressionAttributeValues = new() { [":a"] = new() { N = "1" } },
                    },
                },
                new() { Put = new Put { TableName = DynamoFixture.Table, Item = DynamoFixture.Key("two"), ConditionExpression = condition } },
            ],
        };
        await _node.Client.TransactWriteItemsAsync(Request("first"));
        await _node.Client.TransactWriteItemsAsync(Request("first"));
        var canceled = await Assert.CatchAsync<TransactionCanceledException>(() => _node.Client.TransactWriteItemsAsync(Request("second", "attribute_not_exists(k)")));

        Assert.That(canceled!.CancellationReasons.Select(reason => reason.Code), Is.EqualTo(new[] { "None", "ConditionalCheckFailed" }));
        TransactGetItemsResponse read = await _node.Client.TransactGetItemsAsync(new TransactGetItemsRequest
        {
            TransactItems = [.. new[] { "one", "none" }.Select(key => new TransactGetItem { Get = new Get { TableName = DynamoFixture.Table, Key = DynamoFixture.Key(key) } })],
        });
        Assert.That(read.Responses[0].Item["c"].N, Is.EqualTo("2"));
        Assert.That(read.Responses[1].Item, Is.Null.Or.Empty);
    }

    [Test]
    public async Task A_query_gives_a_partition_in_the_order_of_numbers_page_by_page_both_ways([Values] bool isForward)
    {
        foreach (int range in new[] { 10, 9, -3, 100 })
            await _node.PutAsync("q", range, "v", new AttributeValue("x"));
        await _node.PutAsync("qq", 5, "v", new AttributeValue("another partition"));
        var found = new List<string>();
        Dictionary<string, AttributeValue>? start = null;
        do
        {
            QueryResponse page = await _node.Client.QueryAsync(new QueryRequest(DynamoFixture.Table)
            {
                KeyConditionExpression = "k = :k AND n < :n",
                ExpressionAttributeValues = new() { [":k"] = new("q"), [":n"] = new() { N = "50" } },
                ScanIndexForward = isForward,
                Limit = 2,
                ExclusiveStartKey = start,
            });
            found.AddRange(page.Items.Select(item => item["n"].N));
            start = page.LastEvaluatedKey is { Count: > 0 } last ? last : null;
        }
        while (start is not null);

        string[] expected = ["-3", "9", "10"];
        Assert.That(found, Is.EqualTo(isForward ? expected : expected.Reverse()));
    }

    [Test]
    public async Task A_scan_gives_every_item_once_page_by_page()
    {
        for (int i = 0; i < 7; i++)
            await _node.PutAsync($"s{i % 3}", i, "v", new AttributeValue { N = $"{i}" });
        var found = new List<string>();
        Dictionary<string, AttributeValue>? start = null;
        do
        {
            ScanResponse page = await _node.Client.ScanAsync(new ScanRequest(DynamoFixture.Table) { Limit = 3, ExclusiveStartKey = start, ProjectionExpression = "v" });
            found.AddRange(page.Items.Select(item => item["v"].N));
            start = page.LastEvaluatedKey is { Count: > 0 } last ? last : null;
        }
        while (start is not null);

        Assert.That(found, Is.EquivalentTo(Enumerable.Range(0, 7).Select(i => $"{i}")));
    }

    [Test]
    public async Task A_follower_passes_requests_on_to_the_leader()
    {
        RedisServer follower = _node.Servers.StartFollower(_node.Servers.Group.Member("b"), "a", $"{_node.Redis.LocalEndPoint}");
        AmazonDynamoDBClient client = await _node.ServeAsync(follower);

        await client.PutItemAsync(new PutItemRequest(DynamoFixture.Table, DynamoFixture.Key("f")));
        await Assert.ThatAsync(() => client.GetItemAsync(new GetItemRequest("nowhere", DynamoFixture.Key("f"))), Throws.TypeOf<ResourceNotFoundException>());

        Assert.That((await client.GetItemAsync(new GetItemRequest(DynamoFixture.Table, DynamoFixture.Key("f")))).IsItemSet, Is.True);
    }

    [Test]
    public async Task An_error_tells_whether_a_write_may_have_happened()
    {
        _node.Leader.BeforeApply = _ => throw new NotLeaderException("lost the lead", mayHaveHappened: true);
        await Assert.ThatAsync(() => _node.PutAsync("e", 1, "v", new AttributeValue("x")), Throws.TypeOf<InternalServerErrorException>());

        _node.Leader.BeforeApply = _ => throw new ProposalsFullException();
        await Assert.ThatAsync(() => _node.PutAsync("e", 1, "v", new AttributeValue("x")), Throws.InstanceOf<AmazonDynamoDBException>().With.Message.StartsWith("nothing was done"));
    }

    [Test]
    public async Task Unsupported_operations_and_expressions_are_rejected_by_name()
    {
        await Assert.ThatAsync(
            () => _node.Client.DescribeLimitsAsync(new DescribeLimitsRequest()), Throws.InstanceOf<AmazonDynamoDBException>().With.Property("ErrorCode").EqualTo("UnknownOperationException"));
        await Assert.ThatAsync(
            () => _node.Client.ScanAsync(new ScanRequest(DynamoFixture.Table) { AttributesToGet = ["a"] }),
            Throws.InstanceOf<AmazonDynamoDBException>().With.Property("ErrorCode").EqualTo("ValidationException").And.Message.Contains("AttributesToGet"));
        await Assert.ThatAsync(() => _node.UpdateAsync("x", "MULTIPLY c :a", (":a", new AttributeValue { N = "1" })),
            Throws.InstanceOf<AmazonDynamoDBException>().With.Message.Contains("token: MULTIPLY"));
    }

    [Test]
    public async Task Redis_clients_cannot_call_the_internal_DynamoDB_commands()
    {
        using RawClient redis = await ServerFixture.ConnectAsync(_node.Redis);

        Assert.That(await redis.CallAsync("!dynamo|write", "DeleteTable", "{\"TableName\":\"items\"}"), Does.StartWith("-ERR unsupported command"));
        Assert.That(await redis.CallAsync("EVAL", "return redis.pcall('!dynamo|write', 'DeleteTable', '{}')", "0"), Does.StartWith("-ERR"));
    }
}
