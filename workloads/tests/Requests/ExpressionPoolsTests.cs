using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

internal sealed class ExpressionPoolsTests
{
    [TestCase("{'E':'a = :no','@?':{':n':{'S':'}'}, ':no':{'L':[{}]}}}", "{'E':'a = :no','@':{':no':{'L':[{}]}}}")]
    [TestCase("{'T':{},'@?':{':a':{},':b':{}},'E':':b + :a'}", "{'T':{},'@':{':a':{},':b':{}},'E':':b + :a'}")]
    [TestCase("{'E':'REMOVE a','@?':{':n':{'N':'1'}}}", "{'E':'REMOVE a'}")]
    [TestCase("{'E':'REMOVE a','@':{':n':{'N':'1'}}}", "{'E':'REMOVE a','@':{':n':{'N':'1'}}}")]
    public void Only_a_pool_loses_its_unused_entries(string row, string sent) =>
        Assert.That(ExpressionPools.RemoveUnused(Expand(row)), Is.EqualTo(Expand(sent)));

    [Test]
    public void Every_shipped_pool_is_resolved() => Assert.That(
        RequestSequence.DrawPass(TableReader.ReadShipped().Tables, new SeededRandom(1))
            .Where(sequence => sequence.Table.Protocol == RequestTable.Dynamo)
            .SelectMany(sequence => sequence.Requests, (_, request) => request.Arguments),
        Is.Not.Empty.And.None.Contains("s?\""));

    private static string Expand(string json) =>
        json.Replace('\'', '"').Replace("@", "ExpressionAttributeValues", StringComparison.Ordinal);
}
