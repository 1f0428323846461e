using Elastickv.Jepsen.Checker.Disks.Audits;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Groups;

/// <summary>
/// Two nodes of a real three-group cluster (elastickv d9a031d) after the storage cutover,
/// without their older snapshots.
/// </summary>
internal sealed class RealGroupsTests
{
    [TestCase("group-", "wal")]
    [TestCase("shard_", "wal")]
    [TestCase("groups/", "journal")]
    public void The_real_disks_are_valid_under_any_names(string group, string log)
    {
        var results = DiskAudit.Run(Read(group, log), CancellationToken.None).ToDictionary(result => result.Checker);

        Assert.That(results.Values.SelectMany(result => result.Findings).Said(), Is.Empty);
        Assert.That(results["envelopes"].Looked["opened-rows"], Is.EqualTo(4664));
        Assert.That(results["replicas"].Looked["state-pairs"], Is.EqualTo(6));
    }

    [Test]
    public void A_cleartext_value_in_the_store_of_group_3_is_found([Values("group-", "shard_")] string group)
    {
        var (planted, run) = ($"data/n1/{group}3/fsm.db/000005.log", Read(group, "wal"));
        var value = run.Canaries.First(canary => canary is { Phase: Phase.Phase1, Key: ['t', ..] });
        var row = Sealer.Clear($"!redis|str|{value.Key}", ulong.MaxValue / 2, Sealer.StringBody(value.Value.ToArray()));
        var file = DiskFile.Of(planted, Sketch.StoreLog(5, 1 << 20, row));
        var disk = run.Disks[0] with { Files = run.Disks[0].Files.Add(file) };

        var found = DiskAudit.Run(run with { Disks = run.Disks.SetItem(0, disk) }, CancellationToken.None)
            .Where(result => result.Verdict == Verdict.Invalid)
            .SelectMany(result => result.Findings)
            .Select(finding => (finding.Kind, finding.File));

        Assert.That(found, Is.SupersetOf(new[] { ("canary-leak", planted), ("clear-after-cutover", planted) }));
    }

    private static RunRecord Read(string group, string log)
    {
        using var tar = new MemoryStream(RealNode.Read("groups.tar.gz"));
        using var archive = TarImage.Read(tar);
        var files = archive.Image("", CaptureLabel.Final, "").Files.ToDictionary(file => file.Path);
        using var canaries = files["canaries.jsonl"].Open();
        return TestRun.Of(
            [Copy("n1"), Copy("n2")],
            [.. CanaryReader.Read(canaries, "groups")],
            [Phase.Phase0, Phase.Bootstrapped, Phase.Phase1],
            Captured.Bytes(files["kek"]));

        DiskImage Copy(string node) => archive.Image(node, CaptureLabel.Final, node).Files
            .Aggregate(new Disk(node), (disk, file) => disk.With(Rename(file.Path), Captured.Bytes(file), file.Mode))
            .Image;

        string Rename(string path) => path.Replace("group-", group, StringComparison.Ordinal)
            .Replace("wal/", $"{log}/", StringComparison.Ordinal);
    }
}
