using System.Text;
using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>Faults planted in the copy of a real node's disk after both rotations (storage cutover 163, raft cutover 280, keys 3 and 4 at 396 and 477). No list of values knows of them.</summary>
[Category("Slow")]
internal sealed class SpoiledDiskTests
{
    private const string Item = "!lst|itm|nobody";
    private const string RaftSnapshot = "data/n1/snap/0000000000000002-00000000000001e1.snap";

    /// <summary>Later than everything that the disk holds.</summary>
    private const ulong Late = 117_700_000_000_000_000;

    private static readonly byte[] Secret = Encoding.ASCII.GetBytes("qT5vZ1mW8sRk3LxYb7NcqT5vZ1mW8sRk");

    private static readonly (string Name, string Kind, Action<SpoiledDisk> Spoil)[] Plants =
    [
        ("clear expiry in a batch that names no index", "clear-after-cutover", disk => disk.Put(Sealer.Clear("!redis|ttl|nobody", Late, new byte[8]))),
        ("clear item among the rows of another batch", "clear-after-cutover", disk => disk.Store(batches => batches[^5].Insert(0, SpoiledDisk.Set(Sealer.Clear(Item, Late, Secret))))),
        ("clear item that pretends to be old", "clear-after-cutover", disk => disk.Put(Sealer.Clear(Item, 1, Secret))),
        ("clear item in a table of its own", "clear-after-cutover", disk => disk.Write("data/n1/fsm.db/000009.sst", ForgedTable.Of([Sealer.Clear(Item, Late, Secret)]))),
        ("item under the old key", "rotated-key-used", disk => disk.Put(Sealer.Sealed(disk.Keys[1], 1, disk.Nonce(900_000), Item, Late, Secret))),
        (
            "item under a key that is yet to come",
            "key-too-early",
            disk => disk.Store(batches => batches.Insert(
                1, [SpoiledDisk.Set(Sealer.Sealed(disk.Keys[3], 3, OfProposer(1), Item, Late, Secret))]))),
        ("rows of a snapshot under a key that is yet to come", "key-too-early", disk => disk.Snapshots(0, rows => rows.Add(Sealer.Sealed(disk.Keys[3], 3, OfProposer(1), Item, Late, Secret)))),
        ("item under another node's nonce", "shared-ciphertext", disk => disk.Put(Sealer.Sealed(disk.Keys[3], 3, OfProposer(900_000), Item, Late, Secret))),
        ("count that begins again in the store", "counter-fell", disk => disk.Put(Sealer.Sealed(disk.Keys[3], 3, disk.Nonce(1), Item, Late, Secret))),
        (
            "epoch that goes back in the store",
            "epoch-fell",
            disk => disk.Put(
                new[] { disk.Nonce(1, epoch: 1), disk.Nonce(900_000) }
                    .Select((nonce, i) => Sealer.Sealed(disk.Keys[3], 3, nonce, Item + i, Late, Secret))
                    .ToArray())),
        (
            "values under a name of the store's own",
            "format-version",
            disk => disk.Put(
                new ForgedRow([.. "_meta_note"u8], [.. Enumerable.Repeat(Secret, 40).SelectMany(b => b)]))),
        ("value in the context of a read", "framing-illegal", disk => disk.Entries(entry => entry.Index == Last(disk) ? [2, .. new byte[8], .. Secret] : entry.Data.ToArray())),
        ("value in a record about the node", "unreadable", disk => disk.Log(records => records.Insert(2, (WalRecordType.Metadata, ForgedWal.Field(1, Secret))))),
        ("value for a time", "bytes-unexplained", disk => disk.Sidecar("\"created\": \"2", "\"created\": \"" + Convert.ToHexString(Secret))),
        (
            "batches lost from the store's log",
            "part-missing",
            disk => disk.Write(
                "data/n1/fsm.db/000009.log",
                new ForgedPebbleLog(9).Batch(9_000_000, [SpoiledDisk.Set(Sealer.Tombstone(Item, Late))]).ToArray())),
        ("index of changed keys beyond the log", "part-missing", disk => disk.Sidecar("\"raft_applied_index\": 477", "\"raft_applied_index\": 9477")),
        ("snapshot without a header", "snapshot-header", disk => disk.LastSnapshot(bytes => bytes[bytes.AsSpan().IndexOf("EKVPBBL1"u8)..])),
        ("snapshot of version 2 with cutover 0", "snapshot-header", disk => disk.LastSnapshot(bytes => [.. bytes[..18], .. new byte[8], .. bytes[26..]])),
        ("Raft snapshot that names another", "snapshot-header", disk => disk.Write(RaftSnapshot, ForgedSnapshot.Token(0x1e0, 7))),
        ("Raft snapshot of another file than is there", "snapshot-header", disk => disk.Write(RaftSnapshot, ForgedSnapshot.Token(0x1e1, 7))),
        ("damaged Raft snapshot", "unreadable", disk => disk.Write(RaftSnapshot, [8, 1, 18, 17, .. "EKVT\u0001"u8, .. new byte[12]])),
    ];

    [TestCaseSource(nameof(Names))]
    public void Each_planted_disk_corruption_is_detected(string name)
    {
        var (_, kind, spoil) = Plants.Single(plant => plant.Name == name);
        var disk = Disk();
        var before = Findings(disk);
        spoil(disk);

        Assert.That(Findings(disk).Except(before).Select(finding => finding.Kind), Does.Contain(kind));
    }

    private static IEnumerable<string> Names => Plants.Select(plant => plant.Name);

    /// <summary>A nonce of n2, which proposed both rotations and was registered with them: it has not been started again since.</summary>
    private static byte[] OfProposer(ulong count) => Sealer.Nonce(FullNodeId.Short(FullNodeId.Of("n2")), 0, count);

    private static SpoiledDisk Disk()
    {
        var disk = new SpoiledDisk(Captured.Image("rotated"), RealNode.Kek);
        disk.Write("data/n1/raft-engine", "etcd\n"u8.ToArray());
        return disk;
    }

    private static ulong Last(SpoiledDisk disk) => new WalLog(disk.Image).Entries().Last().Index;

    private static List<(string Kind, string Message)> Findings(SpoiledDisk disk)
    {
        string[] phases = [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1, Phase.Phase2, Phase.RotatedStorage, Phase.RotatedRaft];
        return [.. DiskAudit.Run(TestRun.Of([disk.Image], [], phases, RealNode.Kek), CancellationToken.None)
            .SelectMany(result => result.Findings).Select(finding => (finding.Kind, finding.Message))];
    }
}
