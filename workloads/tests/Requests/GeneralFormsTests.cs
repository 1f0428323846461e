using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Requests.Admin;
using Elastickv.Jepsen.Workloads.Requests.Derived;

namespace Elastickv.Jepsen.Workloads.Tests.Requests;

[TestFixture]
internal sealed class GeneralFormsTests
{
    [Test]
    public void Each_case_is_combined_with_each_state() => Assert.That(
        Draw("redis", "first F\nstate s S\ncase A\nthen B\ncase C\nlast L")
            .Select(one => string.Concat(one.Requests.Select(row => row.Operation))),
        Is.EquivalentTo(["FABL", "FCL", "FSABL", "FSCL"]));

    [TestCase("redis", "first XADD ${ns} 1-1 f v\nlast XLEN ${ns}", ExpectedResult = "XLEN EXISTS TYPE PTTL XRANGE")]
    [TestCase("s3", "first CreateBucket {\"Bucket\":\"${ns}\"}", ExpectedResult = "ListObjectsV2")]
    public string A_sequence_reads_back_what_it_named(string protocol, string rows) =>
        string.Join(' ', ReadBack.AddTo(Draw(protocol, rows).Single()).Requests.Skip(1).Select(row => row.Operation));

    [Test]
    public void Restart_variants_omit_each_flag_except_addresses_and_directories()
    {
        var table = Draw("admin", "first START 1 1\ncase RESTART without ${flag}")[0].Table;

        var flags =
            AdminSequence.List(table, new SeededRandom(1)).Single().Sequence.Requests.Select(row => row.Arguments);

        Assert.That(flags, Is.Unique.And.Member("without raftBootstrap").And.Member("without raftRedisMap"));
        Assert.That(flags, Has.None.EndsWith("ddress").And.None.EndsWith("Dir"));
    }

    [Test]
    public void The_second_leader_owns_the_namespaces() => Assert.That(Route.OwnKeys.Ranges, Does.Contain(",t:u=2,"));

    private static List<RequestSequence> Draw(string protocol, string rows)
    {
        var reader = new TableReader();
        reader.Add("mine", $"protocol {protocol}\nsection s\n{rows}");
        return RequestSequence.DrawPass(reader.Tables, new SeededRandom(1));
    }
}
