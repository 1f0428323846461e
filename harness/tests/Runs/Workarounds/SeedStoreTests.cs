using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Runs.Workarounds;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Runs.Workarounds;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class SeedStoreTests
{
    private readonly MemoryCluster _cluster = new() { Abilities = new NodeAbilities(false, false) };
    private readonly EventList _events = new();

    [Test]
    public async Task A_refused_store_is_given_up_and_joins_are_avoided_from_the_storage_cutover(
        [Values] bool isAccepted)
    {
        var seed = (await PrepareAsync(isAccepted)).All.Single();

        Assert.That(seed.IsRefused, Is.EqualTo(!isAccepted));
        Assert.That(seed.Fallback!.From, Is.EqualTo(RolloutAction.EnableStorageEnvelope));
        Assert.That(WorkaroundUsed.In(_events.All).Any(used => used.Refusal == "refused"), Is.EqualTo(!isAccepted));
        Assert.That(_cluster.MemoryNodes[0].Calls[^1], Is.EqualTo("wipe"));
    }

    [TestCase(true, true, ExpectedResult = "data/n2/fsm.db/CURRENT, sidecar")]
    [TestCase(false, false, ExpectedResult = "sidecar")]
    [TestCase(false, true, ExpectedResult = "")]
    public async Task<string> A_newcomer_gets_what_the_build_starts_with(bool isAccepted, bool isAfterCutover)
    {
        var (workarounds, node) = (await PrepareAsync(isAccepted), _cluster.MemoryNodes[1]);
        var leaders = new MemoryCluster.MemorySidecar(38, Storage: 1, Raft: 2, isAfterCutover, RaftCutover: 0);
        await node.WipeAsync(default);

        await workarounds.BeforeJoinAsync(new(node, node.Id, leaders.ToBytes(), LostEpoch: 0));

        var files = node.Restored?.Files.Select(file => file.Path) ?? [];
        return string.Join(", ", await node.ReadSidecarAsync(default) is null ? files : files.Append("sidecar"));
    }

    private async Task<RunWorkarounds> PrepareAsync(bool isAccepted)
    {
        var first = _cluster.MemoryNodes[0];
        first.IgnoresSidecar = isAccepted;
        first.Files = [DiskFile.Of("data/n1/fsm.db/CURRENT", [1]), DiskFile.Of("data/n1/wal/0.wal", [2])];
        var plan = PlanSample.Of(PlanSample.Begin("f1", new Wipe(), "n2"), PlanSample.End("f1")) with
        {
            Settings = PlanSample.Settings with { Avoid = [new() { Workarounds = [Workaround.SeedStore] }] },
        };
        var workarounds =
            RunWorkarounds.Create(plan, _cluster, new MemoryControl(_cluster), _events.Timeline, new FastTime(50));
        await workarounds.BeforeClusterAsync(default);
        return workarounds;
    }

    private sealed record Wipe : Fault
    {
        internal override FaultDescription Description =>
            new() { Name = "wipe", Group = FaultGroup.Process, Summary = "", Traits = FaultTraits.Wipes };

        public override Task<string?> BeginAsync(FaultScene scene, CancellationToken cancellationToken) =>
            Task.FromResult<string?>(null);

        public override Task<string?> EndAsync(FaultScene scene, CancellationToken cancellationToken) =>
            Task.FromResult<string?>(null);
    }
}
