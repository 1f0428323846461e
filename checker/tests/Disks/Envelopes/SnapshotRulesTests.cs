using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class SnapshotRulesTests
{
    [TestCase(199UL, 198UL, null)]
    [TestCase(199UL, 200UL, "has index 199 in its name, but index 200 in its contents")]
    [TestCase(200UL, 200UL, "carries no raft cutover, but the cutover is 200: a node that restores it will misread the log")]
    public void A_snapshot_header_must_be_consistent_with_its_index_and_the_cutover(ulong index, ulong applied, string? what)
    {
        var result = Check(Sketch.Node("n1").WithSnapshot(index, Sketch.Applied(applied)));

        Assert.That(result.Findings.Said().SingleOrDefault(), Is.EqualTo(what is null ? null : $"snapshot-header: the snapshot {index:x16}.fsm of n1 {what}"));
        Assert.That(result.Looked["snapshot-headers"], Is.EqualTo(1));
    }

    [Test]
    public void A_token_must_be_intact_and_match_the_index_and_checksum_of_its_snapshot()
    {
        const string Name = "2-0000000000000009.snap";
        var node = Sketch.Node("n1").WithSnapshot(9, Sketch.Applied(9));
        var checksum = SnapshotFile.ChecksumOf(RowSources.Of(node.Image("final")).Single().File)!.Value;
        string? Said(byte[] token) => Check(node.WithFile($"data/n1/snap/{Name}", token)).Findings.Said().SingleOrDefault();

        Assert.That(Said(ForgedSnapshot.Token(9, checksum)), Is.Null);
        Assert.That(Said([1]), Does.Contain("unreadable?").And.Contain($"{Name} of n1").And.Contain("damaged"));
        Assert.That(
            Said(ForgedSnapshot.Token(8, checksum)),
            Does.Contain("snapshot-header:").And.Contain($"{Name} of n1").And.Contain("index 8"));
        Assert.That(Said(ForgedSnapshot.Token(9, 7)), Does.Contain($"checksum {checksum:x8}").And.Contain($"{Name} expects 00000007"));
    }

    private static CheckResult Check(ForgedNode node) => new EnvelopeChecker().Check(Sketch.Run(node), CancellationToken.None);
}
