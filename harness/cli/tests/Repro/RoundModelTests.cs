using System.Text.Json.Nodes;
using Elastickv.Jepsen.Workloads.Reproductions;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Cli.Tests.Repro;

[TestFixture]
internal sealed class RoundModelTests
{
    private const string Race = """
        ~MULTI ; SET a.ns 1 ; SET x.ns 1 ; EXEC || MULTI ; SET a.ns 2 ; SET y.ns 2 ; EXEC
        GET y.ns => "2" or null
        """;

    private const string Copy = """
        protocol s3
        PutObject {"Bucket":"b.ns","Key":"a","Body":"v"}
        ~CopyObject {"Bucket":"b.ns","Key":"b","CopySource":"b.ns/a"}
        GetObject {"Bucket":"b.ns","Key":"b"} => {"body":"v"} or {"error":"NoSuchKey"}
        """;

    private const string Hidden = "SET k.ns v\nSET k.ns w NX GET => {}";
    private const string Missing = "{'status':404,'error':{'Code':'NoSuchKey'}}";

    [TestCase(Race, "['OK','OK'] ['OK','OK'] '2'", ExpectedResult = false)]
    [TestCase(Race, "['OK','OK'] {'error':'conflict'} null", ExpectedResult = false)]
    [TestCase(Race, "['OK','OK'] ['OK','OK'] null", ExpectedResult = true)]
    [TestCase(Copy, "{} {} {'body':'v'}", ExpectedResult = false)]
    [TestCase(Copy, "{} {'status':501,'error':{'Code':'NotImplemented'}} " + Missing, ExpectedResult = false)]
    [TestCase(Copy, "{} {} " + Missing, ExpectedResult = true)]
    [TestCase("INCR n.ns || INCR n.ns\nGET n.ns => \"2\"", "2 1 '2'", ExpectedResult = false)]
    [TestCase("INCR n.ns || INCR n.ns\nGET n.ns => \"2\"", "1 1 '2'", ExpectedResult = true)]
    [TestCase("INCR n.ns => 7", "7", ExpectedResult = false)]
    [TestCase("INCR shared => {}", "7", ExpectedResult = false)]
    [TestCase("EVAL script 0\nINCR n.ns => {}", "1 7", ExpectedResult = false)]
    [TestCase(Hidden, "'OK' null", ExpectedResult = true)]
    public bool Replies_that_each_row_allows_must_also_fit_together(string rows, string replies) =>
        Check(rows, replies) is not null;

    [Test]
    public void A_deviation_caused_by_another_open_bug_is_ignored() =>
        Assert.That(Check(Hidden, "'OK' null", "redis-incompatible: SET NX GET returns the wrong reply"), Is.Null);

    /// <param name="replies">The last reply of each side of each row.</param>
    private static string? Check(string rows, string replies, params string[] otherBugs)
    {
        var model = new RoundModel(".ns", otherBugs.ToHashSet(StringComparer.Ordinal));
        var queue = new Queue<string>(replies.Replace('\'', '"').Split(' '));
        foreach (var row in RequestFile.Parse(rows, "file").Rows)
            model.Add(new RowReply(row, row.Sides.ConvertAll(Answer)), TimeSpan.Zero, TimeSpan.Zero);
        return model.FindViolation()?.Message;

        List<Reply> Answer(List<Request> side)
        {
            var raw = JsonNode.Parse(queue.Dequeue());
            return side.ConvertAll(request => new Reply(request, raw, raw));
        }
    }
}
