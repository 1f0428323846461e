using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

internal sealed class SidecarHistoryTests
{
    [Test]
    public void Every_sidecar_regression_is_reported_unless_the_run_explains_it([Values] bool mayEnd, [Values] bool wasRebuilt, [Values] bool wasRewrapped)
    {
        var last = ForgedSidecar.Of("n1", change: sidecar => sidecar with
        {
            RaftAppliedIndex = 300,
            StorageCutover = 101,
            RaftCutover = 201,
            Keys = sidecar.Keys.Remove(1).SetItem(2, sidecar.Keys[2] with { LocalEpoch = 0 }).SetItem(3, sidecar.Keys[1]),
        });

        var findings = SidecarHistory.Judge(ForgedSidecar.Of("n1", "early"), last, mayEnd, wasRebuilt, wasRewrapped).ToList();

        (string Field, string What, bool IsTold)[] all =
        [
            ("raft_applied_index", "raft_applied_index 300, but had 301", true),
            ("storage_envelope_cutover_index", "the storage cutover 101, but had 100", true),
            ("raft_envelope_cutover_index", "the raft cutover 201, but had 200", true),
            ("keys.1", "no key 1, but had it", !mayEnd),
            ("keys.2.local_epoch", "epoch 0 under key 2, but had 1", !wasRebuilt),
            ("keys.3.wrapped", "different material for key 3, but had the original", !wasRewrapped),
        ];
        var told = Array.FindAll(all, one => one.IsTold);
        Assert.That(findings.Said(), Is.EqualTo(told.Select(one => $"sidecar-fell: the sidecar of n1 went backwards: it has {one.What} in capture 'early'")));
        Assert.That(findings.Select(Sketch.Whereabouts), Is.EqualTo(told.Select(one => $"n1 final encryption/keys.json {one.Field}")));
    }
}
