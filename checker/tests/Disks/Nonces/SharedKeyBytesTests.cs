using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

/// <summary>Two key ids with the same wrapped bytes must not hide a reused nonce.</summary>
[TestFixture]
internal sealed class SharedKeyBytesTests
{
    private const int NewId = 9;

    [Test]
    public void A_run_finds_a_nonce_that_is_reused_under_another_id()
    {
        var cluster = new ForgedCluster();
        cluster.Wrapped[3] = cluster.Wrapped[1];
        var nonce = cluster["n2"].Row(ForgedCluster.KeyAt(220)).Value[15..27];
        cluster["n2"].Row(ForgedCluster.KeyAt(221)).Value = Sealer.Sealed(
            cluster.Keys[1], 3, nonce, $"!redis|str|{ForgedCluster.KeyAt(221)}", ForgedCluster.TimestampAt(221), [1])
            .Value;

        var found = new NonceChecker().Check(cluster.Run(), CancellationToken.None).Findings;

        Assert.That(found.Select(finding => finding.Kind), Is.SupersetOf(["key-reused", "nonce-reused"]));
    }

    [TestCase(false, new[] { LifeViolations.StorageNonce })]
    [TestCase(true, new[] { LifeViolations.StorageNonce, LifeViolations.RaftNonce })]
    public void A_life_finds_a_nonce_that_is_reused_under_another_id(bool isRaftKey, string[] expected)
    {
        var image = Captured.Image("phase2");
        var (before, first) = new LifeAudit([RealNode.Kek]).Add([image]);
        var id = isRaftKey ? first.Sidecar!.ActiveRaft : first.Sidecar!.ActiveStorage;
        var used = before.Nonces.All.First(one => one.IsOfRow != isRaftKey).Nonce;

        var (audit, disk) = before.Add([AddCopyOfKey(Reseal(image, before.FindKey(id)!, used), id)]);

        Assert.That(disk.Rows.Select(row => row.Seal), Has.Some.StartsWith($"key {NewId},"));
        Assert.That(audit.Check(disk, ""), Is.EquivalentTo(expected));
    }

    private static DiskImage AddCopyOfKey(DiskImage image, uint id)
    {
        var file = SidecarFile.Of(image)!;
        var json = JsonNode.Parse(file.ReadContent().Span)!;
        json["keys"]![$"{NewId}"] = json["keys"]![$"{id}"]!.DeepClone();
        return image with
        {
            Files = image.Files.Replace(file, DiskFile.Of(file.Path, Encoding.UTF8.GetBytes(json.ToJsonString()))),
        };
    }

    /// <summary>Encrypts zeros into the last row, under the new id.</summary>
    private static DiskImage Reseal(DiskImage image, byte[] key, Nonce used)
    {
        var row = DiskEdits.FindRows(image, StringValue.EncodeKey([])).Last();
        var value = row.Value.ToArray();
        BinaryPrimitives.WriteUInt32BigEndian(value.AsSpan(RowHeader.Size + 2), NewId);
        Sealer.Nonce(used.Node, used.Epoch, used.Count).CopyTo(value, RowHeader.Size + 6);
        var envelope = new Envelope(value.AsMemory(RowHeader.Size));
        using var cipher = new AesGcm(key, Envelope.TagSize);
        cipher.Encrypt(
            envelope.NonceBytes,
            new byte[envelope.Ciphertext.Length],
            value.AsSpan(^(envelope.Ciphertext.Length + Envelope.TagSize)..^Envelope.TagSize),
            value.AsSpan(^Envelope.TagSize),
            AssociatedData.OfStorage(envelope, row.Key.Span, value.AsSpan(0, RowHeader.Size)));
        return DiskEdits.ReplaceValues(image, [(row, value)]);
    }
}
