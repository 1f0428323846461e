using System.Text;
using Elastickv.Node.Hosting;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Replicated;
using Elastickv.Node.Tests.Redis;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Dynamo;

/// <summary>An exception while an entry is applied halts every replica: no request may cause one, whatever is in it.</summary>
[Category("Slow")]
public sealed class MalformedRequestTests
{
    private const string Item = """{"k":{"S":"a"},"v":{"L":[{"N":"1"},{"M":{"x":{"SS":["p","q"]}}}]},"n":{"N":"2.5"},"b":{"B":"AAE="}}""";

    private static readonly (string Operation, string Body)[] Requests =
    [
        ("CreateTable", """{"TableName":"tab","KeySchema":[{"AttributeName":"k","KeyType":"HASH"}],"AttributeDefinitions":[{"AttributeName":"k","AttributeType":"S"}]}"""),
        ("PutItem", """{"TableName":"tab","Item":""" + Item + ""","ConditionExpression":"attribute_not_exists(v[1].x) OR size(v) >= :n","ExpressionAttributeValues":{":n":{"N":"1"}}}"""),
        ("UpdateItem", """{"TableName":"tab","Key":{"k":{"S":"a"}},"UpdateExpression":"SET v[1].#x = list_append(v, :l), n = n - :n REMOVE b, v[0]","ExpressionAttributeNames":{"#x":"y"},"ExpressionAttributeValues":{":l":{"L":[{"NULL":true}]},":n":{"N":"1e2"}},"ReturnValues":"UPDATED_NEW"}"""),
        ("TransactWriteItems", """{"ClientRequestToken":"t","TransactItems":[{"Put":{"TableName":"tab","Item":""" + Item + """}},{"Delete":{"TableName":"tab","Key":{"k":{"S":"b"}}}}]}"""),
        ("DeleteItem", """{"TableName":"tab","Key":{"k":{"S":"a"}},"ReturnValues":"ALL_OLD"}"""),
    ];

    [Test]
    public void No_request_makes_a_replica_halt()
    {
        const int Rounds = 20_000;
        var random = new Random(1);
        var store = new InMemoryStore();
        using var executor = new CommandExecutor(RespLimits.Default, FrontEndCommands.All);
        string[] pieces = ["\"S\"", "\"N\"", "\"L\"", "\"M\"", "null", "1", "-1e999", "\"\\ud800\"", "[]", "{}", "\"\"", "true", "v", "v[99999]", "(", ")", ",", ":n", "#x", "NOT ", "n", "0", "é", "\"k\"", "{\"S\":\"a\"}"];
        int done = 0;
        for (int round = 0; round < Rounds; round++)
        {
            (string operation, string body) = Requests[round % Requests.Length];
            var text = new StringBuilder(body);
            for (int change = random.Next(4); change > 0; change--)
            {
                int place = random.Next(text.Length);
                text.Remove(place, Math.Min(random.Next(6), text.Length - place)).Insert(place, pieces[random.Next(pieces.Length)]);
            }

            var command = new Command { Args = { ByteString.CopyFromUtf8("!dynamo|write"), ByteString.CopyFromUtf8(operation), ByteString.CopyFromUtf8(text.ToString()) } };
            string reply = Encoding.UTF8.GetString(executor.Execute(new Request { Timestamp = 1UL << 40, Commands = { command } }, store).Span);
            Assert.That(reply, Does.StartWith("$").Or.StartWith("-DYNAMO {"), text.ToString());
            done += reply[0] == '$' ? 1 : 0;
        }

        Assert.That(done, Is.GreaterThan(Rounds / 20));
    }
}
