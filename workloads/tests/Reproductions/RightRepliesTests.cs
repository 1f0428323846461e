using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Tests.Reproductions;

[TestFixture]
internal sealed class RightRepliesTests
{
    [TestCase(true, ExpectedResult = "INCR ${ns} || INCR ${ns}\n  => [1,2] or [2,1]")]
    [TestCase(false, ExpectedResult = null)]
    public async Task<string?> A_race_may_have_the_replies_of_each_order(bool losesUpdates)
    {
        var (right, seen) = (0, 0);

        return await AddAsync(
            "INCR ${ns} || INCR ${ns}", () => 1 + (right++ % 2), () => losesUpdates ? 1 : 1 + (seen++ % 2));
    }

    [TestCase("{'body':{'Item':{'s':{'SS':['b','a']}},'Extra':1}}", ExpectedResult = null)]
    [TestCase("{'body':{'Item':{'s':{'SS':['b','a']},'x':{}}}}", ExpectedResult = """{"body":{"Item":{"x":null}}}""")]
    public async Task<string?> Only_the_data_that_differs_is_checked(string seen)
    {
        var row = await AddAsync(
            "protocol dynamodb\nGetItem {}",
            () => Parse("{'body':{'Item':{'s':{'SS':['a','b']}}}}"),
            () => Parse(seen));

        return row?.Split("=> ")[1];

        static JsonNode? Parse(string json) => JsonNode.Parse(json.Replace('\'', '"'));
    }

    private static async Task<string?> AddAsync(string text, Func<JsonNode?> correct, Func<JsonNode?> tested)
    {
        var rows = RequestFile.Parse($"{text} => {{}}", "file").Rows;
        return (await ExpectedReplies.AddAsync(rows, Send(correct), Send(tested)))?.Single();

        static Func<RequestRow, string, Task<RowReply>> Send(Func<JsonNode?> node) => (row, _) => Task.FromResult(
            new RowReply(row, row.Sides.ConvertAll(side => side.ConvertAll(one => new Reply(one, node(), null)))));
    }
}
