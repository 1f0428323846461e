using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class EntryAuditorTests
{
    [Test]
    public void Up_to_the_cutover_itself_unlisted_opcodes_are_named([Range(5, 7)] int opcode) => Assert.That(
        Check(Sketch.Node("n1", Sketch.Entry(200, [(byte)opcode]))).NotTested
            .SingleOrDefault(item => item.Name == BlindChecks.LoggedRows)?.Why,
        opcode == 5 ? Is.Null : Does.Contain($"the opcode 0{opcode} "));

    [Test]
    public void Entries_are_counted_by_how_they_are_stored()
    {
        var result = Check(Sketch.Node("n1", new ForgedEntry(2, 199, []), Sketch.Entry(200, [2]), Sketch.Entry(201, [2]), Sketch.Entry(202, [2])));

        Assert.That(result.Findings, Is.Empty);
        Assert.That(result.Looked.Select(count => $"{count.Key} {count.Value}"), Is.EqualTo(
            ["clear-entries 1", "keys 4", "opened-entries 2", "opened-entries-key-2 2", "sealed-entries 2", "wal-entries 4", "wal-files 1"]));
    }

    [TestCase(0, 1)]
    [TestCase(1, 0)]
    public void A_payload_with_a_flag_set_is_not_a_Raft_envelope(byte flag, int findings) => Assert.That(
        Check(Sketch.Node("n1", Sketch.Entry(5, Sealer.Envelope(Sketch.Key(2), 2, new byte[12], [2], [0x52, 1, 0, 0, 0, 2], flag)))).Findings, Has.Length.EqualTo(findings));

    [Test]
    public void An_unused_new_key_is_inconclusive_if_the_old_key_is_still_used([Values] bool isUsed) => Assert.That(
        Check(Sketch.Node("n1", Sketch.Rotate(201, 4), isUsed ? Sketch.Entry(202, [2]) : new ForgedEntry(2, 202, []))).Findings.Said().SingleOrDefault(),
        Is.EqualTo(isUsed ? "rotation-without-effect? no entry in any Raft log is encrypted with key 4, which should have replaced the previous key at index 201" : null));

    [Test]
    public void The_first_use_of_a_key_is_tracked_per_log() => Assert.That(
        Check(Sketch.Node("n1", Sketch.Rotate(201, 4), Sketch.Entry(202, [2], key: 4)), Sketch.Node("n2", Sketch.Entry(900, [2]))).Findings, Is.Empty);

    private static CheckResult Check(params ForgedNode[] nodes) => new EnvelopeChecker().Check(Sketch.Run(nodes), CancellationToken.None);
}
