using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Audits;

/// <summary>A real node's disk that lacks a part which every node has.</summary>
internal sealed class MissingPartTests
{
    private static readonly string[] Phases = [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1, Phase.Phase2, Phase.RotatedStorage, Phase.RotatedRaft];

    [TestCase("/fsm.db/", "its store")]
    [TestCase("/fsm.db/MANIFEST-", "the manifest of its store (fsm.db/MANIFEST-000001)")]
    [TestCase("/fsm.db/OPTIONS-", "the options file of its store")]
    [TestCase("/fsm.db/marker.manifest.", "a marker file of its store (fsm.db/marker.manifest.")]
    [TestCase("/fsm.db/marker.format-version.", "a marker file of its store (fsm.db/marker.format-version.")]
    [TestCase("/wal/", "its Raft log")]
    [TestCase("/raft-engine", "raft-engine")]
    [TestCase("/etcd-raft-peers.bin", "etcd-raft-peers.bin")]
    public void A_missing_part_of_the_data_directory_is_reported(string part, string named)
    {
        var image = Captured.WholeFolder();
        var without = image with { Files = image.Files.RemoveAll(file => file.Path.Contains(part, StringComparison.Ordinal)) };

        Assert.Multiple(() =>
        {
            Assert.That(Missing(image), Has.None.Contains($"is missing {named}"));
            Assert.That(Missing(without), Has.Some.Contains($"is missing {named}"));
        });
    }

    [TestCase("raft-engine")]
    [TestCase("etcd-raft-peers.bin")]
    [TestCase("MANIFEST-000001")]
    [TestCase("OPTIONS-000003")]
    public void A_damaged_small_file_is_reported(string name)
    {
        var disk = new SpoiledDisk(Captured.WholeFolder(), RealNode.Kek);
        var path = disk.Paths.Single(path => path.EndsWith("/" + name, StringComparison.Ordinal));
        var message = $"{path} of n1 cannot be read, so its contents";

        Assert.That(Messages(TestRun.Of([disk.Image], [])), Has.None.Contains("so its contents"));
        disk.Write(path, [(byte)(disk.Bytes(path)[0] ^ 0x80), .. disk.Bytes(path)[1..]]);
        Assert.That(Messages(TestRun.Of([disk.Image], [])), Has.One.Contains(message));
    }

    [TestCase(ForgedCluster.LastSnapshot, false)]
    [TestCase(ForgedCluster.FirstSnapshot, true)]
    public void A_store_that_ends_long_before_its_log_is_reported(ulong applied, bool isMissed)
    {
        var cluster = new ForgedCluster();
        cluster["n2"].Extra["data/n2/raft-engine"] = "etcd\n"u8.ToArray();
        cluster["n2"].Extra["data/n2/fsm.db/000004.log"] = new ForgedPebbleLog(4).Batch(1, [.. cluster["n2"].Snapshots[applied].Select(row => (row.Key, row.Value))]).ToArray();

        Assert.That(Messages(cluster.Run()).Count(message => message.Contains("writes after index 150")), Is.EqualTo(isMissed ? 1 : 0));
    }

    [TestCase(false, "the Raft snapshot at index 400")]
    [TestCase(true, "the store snapshot at index 400")]
    public void A_snapshot_referenced_by_the_log_is_reported_when_missing(bool hasToken, string named)
    {
        const string Token = "data/n2/snap/0000000000000002-0000000000000190.snap";
        var cluster = new ForgedCluster();
        var node = cluster["n2"];
        node.Extra["data/n2/raft-engine"] = "etcd\n"u8.ToArray();
        node.Extra[Token] = ForgedSnapshot.Token(ForgedCluster.LastSnapshot, 7);
        node.Log.Add(new ForgedEntry(2, ForgedCluster.LastSnapshot, []) { IsSnapshot = true });

        Assert.That(Messages(cluster.Run()), Has.None.Contains("snapshot at index 400, "));
        _ = hasToken ? node.Snapshots.Remove(ForgedCluster.LastSnapshot) : node.Extra.Remove(Token);
        Assert.That(Messages(cluster.Run()), Has.One.Contains($"is missing {named}"));
    }

    [TestCase(281UL, 400UL)]
    [TestCase(281UL, 285UL)]
    public void Entries_that_are_cut_from_the_log_are_named(ulong first, ulong last)
    {
        var cluster = new ForgedCluster();
        cluster.FillLog();
        cluster["n2"].Extra["data/n2/raft-engine"] = "etcd\n"u8.ToArray();
        var lacks = $"is missing entries {first} to {last} of its Raft log";

        Assert.That(Messages(cluster.Run()), Has.None.Contains("of its Raft log"));
        cluster["n2"].Log.RemoveAll(entry => entry.Index >= first && entry.Index <= last);
        Assert.That(Messages(cluster.Run()), Has.One.Contains(lacks));
    }

    /// <summary>The manifest is a real node's: it names one table, and says that the logs before 34 are in it.</summary>
    [TestCase("000033.sst", "000036.log", null)]
    [TestCase("000032.sst", "000034.log", "the table 000033.sst")]
    [TestCase("000033.sst", "000033.log", "the write-ahead log of its store, numbered 000034")]
    public void A_file_listed_in_the_store_manifest_is_reported_when_missing(string table, string log, string? missed)
    {
        var manifest = Convert.FromBase64String("QsEUJHUAAQEabGV2ZWxkYi5CeXRld2lzZUNvbXBhcmF0b3ICHAMkBABnBiGU5gwkIWRpc3R8ZGVsdGF8AAAAAAAAAAH//////////gEAAAAAAAAAHV9tZXRhX21pbl9yZXRhaW5lZF90cwEAAAAAAAAAAAAGBcm/idgGAQSIo88HAAECIgMjBKop");
        var disk = new Disk("n1").With("data/n1/raft-engine", "etcd\n"u8.ToArray())
            .With("data/n1/fsm.db/MANIFEST-000035", manifest).With("data/n1/fsm.db/marker.manifest.000008.MANIFEST-000035", [])
            .With($"data/n1/fsm.db/{table}", ForgedTable.Of([Sealer.Clear("k", 1, [1])])).With($"data/n1/fsm.db/{log}", new ForgedPebbleLog(36).Batch(9, ("k"u8.ToArray(), [1])).ToArray());

        var missing = Messages(TestRun.Of([disk.Image], [])).Where(message => message.Contains("is missing the table") || message.Contains("is missing the write-ahead log of its store")).ToList();

        Assert.That(missing, missed is null ? Is.Empty : Has.Exactly(1).Items.And.All.Contains(missed));
    }

    private static IEnumerable<string> Messages(RunRecord run) => DiskAudit.Run(run, CancellationToken.None).SelectMany(result => result.Findings).Select(finding => finding.Message);

    private static List<string> Missing(DiskImage image)
    {
        var results = DiskAudit.Run(TestRun.Of([image], RealNode.ReadCanaries("captures/canaries.jsonl.gz"), Phases,
            RealNode.Kek), CancellationToken.None);
        Assert.That(results.Max(result => result.Verdict), Is.EqualTo(Verdict.Unknown));
        return [.. results.SelectMany(result => result.Findings).Where(finding => finding.Kind == "part-missing").Select(finding => finding.Message)];
    }
}
