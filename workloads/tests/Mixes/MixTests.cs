using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Seeds;
using Elastickv.Jepsen.Workloads.Mixes;
using Elastickv.Jepsen.Workloads.Queues;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Registers;
using Elastickv.Jepsen.Workloads.Streams;
using Elastickv.Jepsen.Workloads.Tests.Rehearsals;

namespace Elastickv.Jepsen.Workloads.Tests.Mixes;

internal sealed class MixTests
{
    [Test]
    public async Task Unsupported_workloads_are_skipped()
    {
        using var mix = Mix(StreamsWorkload.Kind, RegistersWorkload.Kind);

        var skipped = await mix.PrepareAsync(null!, CancellationToken.None);

        Assert.That(skipped, Is.EqualTo(new[] { "streams: ERR unsupported command 'XLEN'" }));
        Assert.That(Enumerable.Range(0, 100).Select(index => mix.Next(new(index, 0, 0)).Key), Has.All.StartWith("r"));
        Assert.That(mix.ReadEverything().Select(read => read.Key), Has.All.StartWith("r"));
    }

    [TestCase(1, true)]
    [TestCase(2, false)]
    [Category("Slow")]
    public void A_node_has_clients_that_only_read_and_clients_that_only_write(int lane, bool reads)
    {
        using var mix = Mix([.. WorkloadCatalogue.All]);

        var drawn = Enumerable.Range(0, 1000).Select(index => mix.Next(new(index, 0, 0) { Lane = lane }));

        Assert.That(drawn.Select(invocation => ReadingCalls.OnlyReads(invocation.Function, invocation.Value)), Has.All.EqualTo(reads));
    }

    [Test]
    public void A_workload_without_pure_reads_does_not_use_up_keys_faster_on_a_read_lane()
    {
        using var mix = Mix(QueuesWorkload.Kind);

        var drawn = Enumerable.Range(0, 1000).Select(index => mix.Next(new(index, 0, 0) { Lane = 1 }).Key);

        Assert.That(drawn.Distinct().Count(), Is.LessThan(50));
    }

    [Test]
    public void A_mix_with_no_supported_workload_is_an_error()
    {
        using var mix = Mix(StreamsWorkload.Kind);

        Assert.That(async () => await mix.PrepareAsync(null!, CancellationToken.None), Throws.TypeOf<PlanException>().With.Message.Contains("XLEN"));
    }

    [Test]
    [Category("Slow")]
    public void A_workload_that_is_named_alone_both_reads_and_writes()
    {
        foreach (var name in WorkloadCatalogue.All.Select(kind => kind.Name))
        {
            using var mix = Mix([.. WorkloadCatalogue.KindsToRun(name)]);

            var drawn = Enumerable.Range(0, 1000).Select(index => mix.Next(new(index, 0, 0))).ToList();

            Assert.That(drawn.Exists(call => ReadingCalls.Shows(call.Function, call.Value)), $"{name} reads");
            Assert.That(drawn.Exists(call => !ReadingCalls.OnlyReads(call.Function, call.Value)), $"{name} writes");
        }
    }

    [Test]
    public void Workload_letters_and_names_are_unique()
    {
        Assert.That(WorkloadCatalogue.All.Append(SpareWorkload.Kind).Select(kind => kind.Letter), Is.Unique);
        Assert.That(WorkloadCatalogue.All.Select(kind => kind.Name), Is.Unique);
    }

    [TestCase("register", "unknown")]
    [TestCase("registers,registers", "twice")]
    [TestCase("", "unknown")]
    public void An_invalid_workload_list_is_rejected(string names, string reason) =>
        Assert.That(() => WorkloadCatalogue.Find(names), Throws.TypeOf<PlanException>().With.Message.Contains(reason));

    private static Mix Mix(params WorkloadKind[] kinds) => new([.. kinds], 7, _ => new MemoryConnection(new SilentRedis(), new LateCommands(new SeededRandom(7)), new SeededRandom(7)));

    /// <summary>Knows strings only.</summary>
    private sealed class SilentRedis : MemoryRedis
    {
        public override RespReply Execute(RespCommand command) =>
            command.Name is "GET" or "SET" ? base.Execute(command) : RespReply.Error(System.Text.Encoding.ASCII.GetBytes($"ERR unsupported command '{command.Name}'"));
    }
}
