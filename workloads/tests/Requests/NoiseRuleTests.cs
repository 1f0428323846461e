using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
internal sealed class NoiseRuleTests
{
    private static readonly List<RequestTable> Shipped = TableReader.ReadShipped().Tables;

    [TestCase("redis", "TTL", "299", "5", "-1")]
    [TestCase("redis", "PTTL", "299000", "5", "400000")]
    [TestCase("redis", "XRANGE", "['1798765432100-0']", "['1798765432999-1']", "['2-1']")]
    [TestCase("admin", "", "{'term':2,'last_contact_unix_ms':1,'build_sha':'a'}", "{'term':3}", "{}")]
    [TestCase("admin", "", "{'wrapped_deks_by_id':{'1':'a'}}", "{'wrapped_deks_by_id':{'1':'b'}}",
        "{'wrapped_deks_by_id':{'2':'a'}}")]
    [TestCase("admin", "", "{'error':'got 2 want 9'}", "{'error':'got 2 want 11'}", "{'error':'got 2'}")]
    [TestCase("admin", "", "{'error':'collision for dek_id=1 n=1'}", "{'error':'collision for dek_id=2 n=1'}",
        "{'error':'collision for dek_id=1 n=2'}")]
    public void A_rule_hides_noise_but_not_a_change(
        string protocol, string operation, string reply, string noisy, string changed)
    {
        Assert.That(Accept(reply), Is.EqualTo(Accept(noisy)).And.Not.EqualTo(Accept(changed)));

        string Accept(string json) =>
            Create(protocol).Accept(new(operation, ""), ReplyJson.Parse(json.Replace('\'', '"'))).Text;
    }

    [TestCase("1", ExpectedResult = "[1,2]")]
    [TestCase("NaN", ExpectedResult = "\"any Array\"")]
    public string A_sorted_set_has_no_order_after_a_NaN(string score)
    {
        var filter = Create("redis");
        filter.Accept(new("ZINCRBY", ""), score);

        return filter.Accept(new("ZRANGE", ""), ReplyJson.Parse("[1,2]")).Text;
    }

    [Test]
    public void Log_lines_differ_by_their_words_and_not_by_values_or_timing()
    {
        var (baseline, candidate) = (new LogKinds(), new LogKinds());
        baseline.Add(["2027/01/01 01:46:47 Found 0 WALs", "2027/01/01 01:46:48 INFO fsm compacted group_id=1"]);
        candidate.Add(
        [
            "2027/01/01 01:50:00 Found 2 WALs",
            "2027/01/01 01:50:00 INFO fsm compacted group_id=2",
            "raft2027/01/01 01:50:00 INFO: 8b37b07b558d4c0 became candidate at term 2",
            "2027/01/01 01:50:00 WARN etcd raft outbound dispatch failed to=2",
            "2027/01/01 01:50:00 WARN fsm compacted group_id=2",
        ]);

        Assert.That(candidate.Except(baseline, minClusters: 1), Is.EqualTo(["WARN fsm compacted group_id="]));
        Assert.That(candidate.Except(baseline, minClusters: 2), Is.Empty);
    }

    private static ReplyFilter Create(string protocol) =>
        new(Shipped.Single(table => table.Protocol == protocol), "tw0000001", "127.0.0.1:9");
}
