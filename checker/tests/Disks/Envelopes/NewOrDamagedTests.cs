using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>What a later build may have written accuses nobody. What no build writes is a violation.</summary>
internal sealed class NewOrDamagedTests
{
    private static readonly byte[] Value = "CNRY0123456789abcdefghijklmnopqrstuvwxyz"u8.ToArray();

    [TestCase(0x0a, 0, true, "format-version?")]
    [TestCase(0x0a, 0, false, "row-flags")]
    [TestCase(0x02, 4, true, "format-version?")]
    [TestCase(0x02, 4, false, "envelope-flag")]
    [TestCase(0x0b, 0, true, "row-flags")]
    [TestCase(0x09, 0, true, "row-flags")]
    public void A_flag_is_new_only_if_its_envelope_authenticates_it(byte ofRow, byte flag, bool isBound, string kinds)
    {
        byte[] key = Sealer.RowKey("a", 5), header = [ofRow, .. new byte[8]];
        byte[] bound = isBound ? [1, flag, 0, 0, 0, 1, .. header] : [1, 0, 0, 0, 0, 1, 2, .. new byte[8]];
        var envelope = Sealer.Envelope(Sketch.Key(1), 1, new byte[12], [1], [.. bound, .. key], flag);

        CheckRow(new(key, [.. header, .. envelope])).AssertKinds(kinds);
    }

    [Test]
    public void Cleartext_that_is_marked_as_encrypted_is_no_new_envelope() =>
        CheckRow(new(Sealer.RowKey("!redis|str|k", 5), [2, .. new byte[8], .. Sealer.StringBody(Value)]))
            .AssertKinds("row-flags");

    [Test]
    public void A_new_string_header_is_named() =>
        CheckRow(Sketch.Sealed("!redis|str|k", 5, body: [0xFF, 9, 0, .. Value]))
            .AssertOff(BlindChecks.KnownRows);

    [Test]
    public void A_new_prefix_is_named([Values] bool isDeleted) =>
        CheckRow(isDeleted ? Sealer.Tombstone("!new|a", 5) : Sketch.Sealed("!new|a", 5))
            .AssertOff(BlindChecks.KnownRows);

    [Test]
    public void Compressed_rows_are_counted() =>
        Assert.That(CheckRow(Sketch.Compressed("b", 5, [1, 0, 9])).Looked["compressed-rows"], Is.EqualTo(1));

    [Test]
    public void A_new_request_or_opcode_is_counted_as_undecoded([Values] bool isRequest)
    {
        var result = Check(Sketch.Node("n1", Sketch.Entry(201, isRequest ? [0, 0x10, 4] : [0x0e, .. Value])));

        result.AssertOff(BlindChecks.LoggedRows);
        Assert.That(result.Looked[EntryAuditor.Undecoded], Is.EqualTo(1));
    }

    [Test]
    public void A_new_field_is_skipped_and_listed()
    {
        var result = Check(Sketch.Node("n1", Sketch.Entry(201, [0, .. ForgedWal.Field(15, 1)])));

        Assert.That((result.Verdict, result.NotTested.Single().Name), Is.EqualTo((Verdict.Valid, "new-fields")));
        result.NotTested.Select(gap => gap.Why).AssertSnapshot();
    }

    [TestCase("", "")]
    [TestCase("0100", "clear-above-cutover")]
    public void Only_an_empty_proposal_needs_no_envelope(string body, string kinds) =>
        Check(Sketch.Node("n1", new ForgedEntry(2, 201, Sealer.Proposal(1, Convert.FromHexString(body)))))
            .AssertKinds(kinds);

    [TestCase(2, 0U, "")]
    [TestCase(2, 1U, "unreadable?")]
    [TestCase(1, 0U, "snapshot-header")]
    public void A_snapshot_token_is_new_only_if_its_checksum_holds(byte version, uint damage, string kinds)
    {
        var token = ForgedWal.Field(1, [.. "EKVT"u8, version, .. ForgedSnapshot.Big(9UL), 0, 0, 0, 7]);
        byte[] file = [.. ForgedWal.Field(1, Crc32C.Update(0, token) ^ damage), .. ForgedWal.Field(2, token)];

        Check(Sketch.Node("n1", Sketch.Empty(9, 9)).WithSnapshot(9)
            .WithFile("data/n1/snap/2-0000000000000009.snap", file)).AssertKinds(kinds);
    }

    private static CheckResult CheckRow(ForgedRow row) =>
        Check(Sketch.Node("n1").WithStore(Sealer.Clear("!redis|str|k", 4, Sealer.StringBody(Value)), row));

    private static CheckResult Check(ForgedNode node) => new EnvelopeChecker().Check(
        Sketch.Run(node) with { Canaries = [new(Phase.Phase0, "k", Value, Acked: false)] }, CancellationToken.None);
}
