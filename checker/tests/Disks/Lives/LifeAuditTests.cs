using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Lives;

/// <summary>Audits captures of a real elastickv.</summary>
[TestFixture]
internal sealed class LifeAuditTests
{
    private static readonly LifeAudit Empty = new([RealNode.Kek]);

    [Test]
    public void A_real_disk_is_decoded()
    {
        var (audit, disk) = Empty.Add([Captured.Image("rotated")]);

        Assert.That(
            disk.Rows.Select(row => row.Seal), Has.Member("key 3, n1, epoch 0").And.No.Member("does not decrypt"));
        Assert.That(
            disk.Entries.Values.Select(entry => entry.Seal),
            Has.Member(DecodedDisk.Clear).And.Some.StartsWith("key 4,"));
        Assert.That(
            disk.Registry.Where(row => row.KeyId == 1).Select(row => DecodedDisk.NameNode(row.Node)),
            Is.EquivalentTo(["n1", "n2", "n3"]));
        Assert.That((disk.Snapshot!.RaftCutover, audit.LastKeyId), Is.EqualTo((disk.Sidecar!.RaftCutover, 4u)));
    }

    [Test]
    public void Successive_captures_have_no_violation()
    {
        var (audit, disk) = Empty.Add([Captured.Image("phase2")]).Audit.Add([Captured.Image("rotated")]);

        Assert.That(audit.Check(disk, ""), Is.Empty);
        Assert.That(
            audit.Nonces.All.Select(nonce => nonce.Key.Purpose).Distinct(),
            Is.EquivalentTo([KeyPurpose.Storage, KeyPurpose.Raft]));
    }

    [TestCase(Phase.Phase0, new string[0])]
    [TestCase(Phase.Phase1, new[] { LifeViolations.ClearStore })]
    [TestCase(Phase.Phase2, new[] { LifeViolations.ClearLog })]
    public void Cleartext_is_forbidden_only_after_its_cutover(string phase, string[] expected)
    {
        var written = RealNode.WalBeginningCanaries[0];

        var (audit, disk) =
            Empty.Reach(phase).Acknowledge(written.Key, written.Value.ToArray()).Add([Captured.Image("phase0")]);

        Assert.That(audit.Check(disk, ""), Is.EquivalentTo(expected));
        Assert.That((disk.HasRow(written), disk.HasRow(written with { Key = "absent" })), Is.EqualTo((true, false)));
    }

    [Test]
    public void A_key_in_the_output_is_found([Values] bool isKek, [Values] bool isUpperCase)
    {
        var (audit, disk) = Empty.Add([Captured.Image("phase1")]);
        var key = isKek ? RealNode.Kek : KeyWrap.Unwrap(RealNode.Kek, disk.Sidecar!.Keys[1].Wrapped.Span)!;
        var text = isUpperCase ? Convert.ToHexString(key) : Convert.ToHexStringLower(key);

        Assert.That(audit.Check(disk, $"bad key {text}"), Is.EqualTo([LifeViolations.KeyOnDisk]));
    }

    [TestCase(false, new[] { LifeViolations.Undecryptable })]
    [TestCase(true, new string[0])]
    public void A_row_must_decrypt_unless_its_format_is_new(bool isNewFormat, string[] expected)
    {
        var image = Captured.Image("phase1");
        var row = DiskEdits.FindRows(image, StringValue.EncodeKey([])).Last();
        var value = row.Value.ToArray();
        value[isNewFormat ? RowHeader.Size : ^1] ^= 0x40;

        var (audit, disk) = Empty.Add([DiskEdits.ReplaceValues(image, [(row, value)])]);

        Assert.That(audit.Check(disk, ""), Is.EqualTo(expected));
    }

    [Test]
    public void A_nonce_of_an_earlier_step_is_remembered_without_the_sidecar()
    {
        var image = Captured.Image("phase1");
        var (before, first) = Empty.Add([image]);
        var row = DiskEdits.FindRows(image, StringValue.EncodeKey([])).Last();
        var (envelope, value) = (new Envelope(row.Body), row.Value.ToArray());
        using var cipher = new System.Security.Cryptography.AesGcm(
            KeyWrap.Unwrap(RealNode.Kek, first.Sidecar!.Keys[envelope.KeyId].Wrapped.Span)!, Envelope.TagSize);
        cipher.Encrypt(
            envelope.NonceBytes,
            new byte[envelope.Ciphertext.Length],
            value.AsSpan(^(envelope.Ciphertext.Length + Envelope.TagSize)..^Envelope.TagSize),
            value.AsSpan(^Envelope.TagSize),
            AssociatedData.OfStorage(envelope, row.Key.Span, value.AsSpan(0, RowHeader.Size)));
        var edited = DiskEdits.ReplaceValues(image, [(row, value)]);

        var (audit, disk) = before.Add([edited with { Files = edited.Files.Remove(SidecarFile.Of(edited)!) }]);

        var (proofs, name) = (new List<string>(), PrintableKey.Of(row.UserKey.Span));
        Assert.That(audit.Nonces.All.Count(), Is.EqualTo(before.Nonces.All.Count() + 1));
        Assert.That(audit.Check(disk, "", (_, proof) => proofs.Add(proof)), Is.EqualTo([LifeViolations.StorageNonce]));
        Assert.That(
            proofs.Single(),
            Does.Match(@"fsm.* \(an earlier step\) at offset \d+ and in .*fsm.* \(this step\)")
                .And.Contain($"the first is the row of {name} with").And.Contain($"the second is the row of {name}"));
    }
}
