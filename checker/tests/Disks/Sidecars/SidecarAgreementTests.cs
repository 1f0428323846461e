using Elastickv.Jepsen.Checker.Disks.Sidecars;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Sidecars;

internal sealed class SidecarAgreementTests
{
    [Test]
    public void Each_field_that_differs_is_named()
    {
        var other = ForgedSidecar.Of("n2", change: sidecar => Blank(sidecar) with { Version = 1, RaftAppliedIndex = 7, Keys = sidecar.Keys.Remove(2) });

        var findings = SidecarAgreement.Between([ForgedSidecar.Of("n1"), other], default).ToList();

        (string Field, string Own, string First)[] fields =
        [
            ("version", "1", "2"), ("active.storage", "0", "3"), ("active.raft", "0", "4"), ("storage_envelope_active", "False", "True"),
            ("storage_envelope_cutover_index", "0", "100"), ("raft_envelope_cutover_index", "0", "200"), ("raft_applied_index", "7", "301"), ("keys", "1 3 4", "1 2 3 4"),
        ];
        Assert.That(findings.Said(), Is.EqualTo(fields.Select(one => $"sidecar-differs: the sidecar of n2 has {one.Field} {one.Own}, but the sidecar of n1 has {one.First}")));
        Assert.That(findings.Select(Sketch.Whereabouts), Is.EqualTo(fields.Select(one => $"n2 final encryption/keys.json {one.Field}")));
    }

    [TestCase(KeyPurpose.Raft, 1U, true, "lists key 1 with a different purpose than")]
    [TestCase(KeyPurpose.Storage, 1U, true, "holds the same key 1, but wrapped differently than")]
    [TestCase(KeyPurpose.Storage, 1U, false, "holds different key material for key 1 than")]
    [TestCase(KeyPurpose.Storage, 3U, true, "holds different key material for key 1 than")]
    public void A_differing_key_is_reported_with_the_kind_of_difference(KeyPurpose purpose, uint bytesOf, bool hasKek, string what)
    {
        var kek = Sketch.Run().Kek;
        var key = new SidecarKey(purpose, Sealer.Wrap(kek.ToArray(), Sketch.Key(bytesOf), new byte[12]), 1);
        var other = ForgedSidecar.Of("n2", change: sidecar => sidecar with { Keys = sidecar.Keys.SetItem(1, key) });

        var found = SidecarAgreement.Between([ForgedSidecar.Of("n1"), other], hasKek ? kek : default).Single();

        Assert.That((found.Kind, found.Key, found.Message), Is.EqualTo(("sidecar-differs", "keys.1", $"the sidecar of n2 {what} the sidecar of n1")));
    }

    [Test]
    public void A_sidecar_shows_each_phase_that_was_reached()
    {
        var behind = ForgedSidecar.Of("n1", change: sidecar => sidecar with { ActiveRaft = 0, StorageCutover = 0, RaftCutover = 0 });

        Assert.That(SidecarAgreement.WithPhases(behind, [.. TestRun.Rollout]).Select(found => (found.Kind, found.Key, found.Message)), Is.EqualTo(
        [
            ("sidecar-behind", "active", "the sidecar of n1 has no active keys, although keys were bootstrapped"),
            ("sidecar-behind", "storage_envelope_active", "the sidecar of n1 does not have the storage envelope enabled, although phase 1 was reached"),
            ("sidecar-behind", "raft_envelope_cutover_index", "the sidecar of n1 does not have the raft envelope enabled, although phase 2 was reached"),
        ]));
        Assert.That(SidecarAgreement.WithPhases(ForgedSidecar.Of("n1", change: Blank), [Phase.Phase0]), Is.Empty);
    }

    [Test]
    public void An_envelope_needs_its_key()
    {
        var keyless = ForgedSidecar.Of("n1", change: sidecar => sidecar with { ActiveStorage = 0, ActiveRaft = 0 });

        Assert.That(SidecarAgreement.WithPhases(keyless, []).Select(found => (found.Kind, found.Key, found.Message)), Is.EqualTo(
        [
            ("sidecar-illegal", "active", "the sidecar of n1 has the storage envelope active without a storage key"),
            ("sidecar-illegal", "active", "the sidecar of n1 has a raft cutover without a raft key"),
        ]));
    }

    private static Sidecar Blank(Sidecar sidecar) => sidecar with { ActiveStorage = 0, ActiveRaft = 0, StorageEnvelopeActive = false, StorageCutover = 0, RaftCutover = 0 };
}
