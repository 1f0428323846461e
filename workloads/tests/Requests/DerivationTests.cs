using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Derived;
using Elastickv.Jepsen.Workloads.Twins;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
[Category("Slow")]
internal sealed class DerivationTests
{
    private static readonly List<RequestTable> Shipped =
        TableReader.ReadShipped().Tables.FindAll(table => table.Protocol != RequestTable.Admin);

    [Test]
    public void An_operation_and_a_boundary_each_meet_every_state_and_context()
    {
        var reader = new TableReader();
        reader.Add("table", """
            protocol redis
            vary s
            multi POP
            script POP
            subject k = ${ns}a | ${ns}b
            state expired EXPIRE
            section s
            first ADD
            state again FIRST
            any POP ${k} 5
            """);

        var byArguments = Derive(reader.Tables[0]).ToLookup(
            one => one.Requests[^1].Arguments,
            one => (State: string.Join(' ', one.Requests.Select(row => row.Operation).Where(name => name != "POP")),
                Context: (one.Route, one.Requests[^1].Inside, one.Requests.Count(row => row.Operation == "POP"))));

        Assert.That(byArguments["${ns}a 5"].Distinct(), Has.Exactly(4 * SendContext.All.Count).Items);
        Assert.That(byArguments["${ns}a -1"].DistinctBy(one => one.Context), Has.Exactly(SendContext.All.Count).Items);
        Assert.That(
            byArguments["${ns}a -1"].Select(one => one.State).Distinct(),
            Is.EquivalentTo(["", "ADD", "ADD ADD", "ADD EXPIRE"]));
    }

    [TestCase("redis", "SET", "${ns} v PX 80000000", "${ns} v PX -1", "${ns} v PX 1")]
    [TestCase("redis", "SET", "${ns} v ex 50000", "${ns} v ex +50000", "${ns} v ex 1")]
    [TestCase("redis", "ZADD", "${ns} NX 1 \"a b\"", "${ns} nx 1 \"a b\"", "NX 1 \"a b\"")]
    [TestCase("sqs", "SendMessage", "{\"DelaySeconds\":900}", "{\"DelaySeconds\":0}", "{\"DelaySeconds\":1}")]
    [TestCase("sqs", "Receive", "{\"WaitTimeSeconds\":0,\"a\":1}", "{\"WaitTimeSeconds\":0}", "{\"a\":1}")]
    [TestCase("dynamodb", "Put", "{\"t\":\"${ns}\",\"l\":[1]}", "{\"t\":\"${ns}\",\"l\":[1,1]}", "{\"l\":[1]}")]
    public void No_variant_depends_on_speed_or_leaves_its_namespace(
        string protocol, string operation, string arguments, string derived, string avoided)
    {
        var variants = new ArgumentVariants(Shipped.Single(table => table.Protocol == protocol));

        Assert.That(
            variants.List(new Request(operation, arguments)).Select(one => one.Arguments),
            Has.Member(derived).And.No.Member(avoided));
    }

    [Test]
    public void Every_derived_Redis_request_can_be_sent() => Assert.That(
        Derive(Shipped[0]).Select(ReadBack.AddTo).SelectMany(one => one.Requests).Distinct()
            .Select(RedisWords.List).ToList(),
        Has.Count.GreaterThan(1000));

    [Test]
    public void A_touched_protocol_gets_most_requests_in_the_order_that_it_has_alone()
    {
        var touched = TwinSchedule.FindTouched(["adapter/s3_multipart.go", "kv/fsm.go"]);
        var mixed = Derive(new TwinSchedule(Shipped[2..], 1) { Touched = touched }).Take(100)
            .Where(one => one.Table.Protocol == RequestTable.S3).ToList();
        var alone = Derive(new TwinSchedule(Shipped[3..], 1)).Take(mixed.Count);

        Assert.That(mixed, Has.Count.InRange(80, 99));
        Assert.That(mixed.SelectMany(one => one.Requests), Is.EqualTo(alone.SelectMany(one => one.Requests)));
    }

    private static List<RequestSequence> Derive(RequestTable table) => Derive(new TwinSchedule([table], 1));

    private static List<RequestSequence> Derive(TwinSchedule schedule)
    {
        schedule.DrawOriginals();
        return schedule.Derive(_ => true);
    }
}
