using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Names;
using Elastickv.Jepsen.Workloads.S3;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

internal sealed class KeyEndingTests
{
    [Test]
    public void A_key_is_recognized_whatever_its_ending()
    {
        var keys = new KeySpace('q') { Endings = EdgeCases.ListEndings([]) };
        var numbers = Enumerable.Range(0, 100).ToList();

        Assert.That(numbers.Select(keys.Name), Does.Contain("q9.d|1").And.Contain("q10"));
        Assert.That(numbers.Select(keys.Name).Select(KeySpace.Number), Is.EqualTo(numbers));
        Assert.That(
            numbers.Select(number => KeyEndings.Remove($"!redis|str|{keys.Name(number)}.z")),
            Is.EqualTo(numbers.Select(number => $"!redis|str|q{number}.z")));
    }

    [Test]
    public void A_large_object_has_the_key_of_earlier_releases()
    {
        using var codec = new CanaryCodec(1);
        var tools = new WorkloadTools(S3Workload.Kind, new(1), codec) { Keys = new KeySpace('o') { Endings = ["|"] } };

        Assert.That(new LargeObject(tools, 1_000_004, 1 << 20, isMultipart: false).Key, Is.EqualTo("o1000004"));
    }

    [TestCase("registers", NameSet.Internal, ExpectedResult = true)]
    [TestCase("registers", NameSet.Separators, ExpectedResult = false)]
    [TestCase("s3", NameSet.Internal, ExpectedResult = true)]
    [TestCase("sqs", NameSet.Internal, ExpectedResult = false)]
    public bool Keys_have_endings_unless_the_protocol_or_a_known_issue_forbids_them(string workload, string avoided)
    {
        var settings = new PlanSettings
        {
            Nodes = 1,
            TimeLimit = TimeSpan.Zero,
            Rate = 1,
            Concurrency = 1,
            Workload = workload,
            Faults = [],
            SnapshotCount = 1,
            Avoid = [new Avoidance { Names = [avoided] }],
        };
        using var mix = new Mix(WorkloadCatalogue.Find(workload), 1, _ => null!, form: null, settings, keepsKeys: false);

        return Enumerable.Range(0, 200).Select(index => mix.Next(new OperationSlot(index, 0, 0)).Key)
            .Any(key => key != KeyEndings.Remove(key));
    }
}
