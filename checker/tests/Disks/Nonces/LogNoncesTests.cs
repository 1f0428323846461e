using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

/// <summary>Which entries of a log have a nonce. The raft cutover is entry 200.</summary>
internal sealed class LogNoncesTests
{
    private const int VersionAt = 9;
    private const int KeyIdEndsAt = 14;

    [TestCase(199UL, 0)]
    [TestCase(200UL, 0)]
    [TestCase(201UL, 1)]
    public void Only_entries_above_the_cutover_are_treated_as_encrypted(ulong index, int expected) =>
        Assert.That(Sealed(new ForgedEntry(2, index, Sketch.Entry(201, [2]).Data)), Is.EqualTo(expected));

    [TestCase(VersionAt, 2, TestName = "An envelope of another version")]
    [TestCase(KeyIdEndsAt, 9, TestName = "An envelope under an unknown key")]
    public void An_entry_that_only_resembles_an_encrypted_proposal_is_ignored(int place, byte value)
    {
        var entry = Sketch.Entry(201, [2]);
        entry.Data[place] = value;

        Assert.That(Sealed(entry), Is.Zero);
    }

    [Test]
    public void An_envelope_counts_under_any_framing_of_its_entry()
    {
        var entry = Sketch.Entry(201, [2]);
        entry.Data[0] = 2;

        Assert.That(Sealed(entry), Is.EqualTo(1));
    }

    [TestCase("n1", false)]
    [TestCase("n2", true)]
    public void An_unregistered_writer_may_encrypt_only_its_own_registration(string registered, bool isTooEarly)
    {
        var result = Check(
            Sketch.Entry(201, ForgedCluster.Rotation(1, 4, 2, [], Sketch.Node("n3"))),
            Sketch.Entry(202, ForgedCluster.Registration(3, Sketch.Node(registered).FullId, 1), key: 4),
            Sketch.Entry(203, ForgedCluster.Registration(4, Sketch.Node("n1").FullId, 1), key: 4));

        Assert.That(result.Findings.Any(finding => finding.Kind == "nonce-too-early"), Is.EqualTo(isTooEarly));
    }

    private static long Sealed(ForgedEntry entry) => Check(entry).Looked.GetValueOrDefault("sealed-entries");

    private static CheckResult Check(params ForgedEntry[] log) => new NonceChecker().Check(Sketch.Run(Sketch.Node("n1", log)), CancellationToken.None);
}
