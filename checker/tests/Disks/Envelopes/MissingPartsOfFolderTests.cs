using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.States;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class MissingPartsOfFolderTests
{
    [Test]
    public void A_table_that_any_capture_lacks_is_named_and_its_store_is_not_compared()
    {
        var whole = Captured.Image("restart-after-rotation");
        var table = whole.Files.Last(file => file.Name.EndsWith(".sst", StringComparison.Ordinal));
        var early = whole with { Label = "early", Files = whole.Files.Replace(table, DiskFile.Of("raft-engine", [])) };

        var findings = Judge(Sketch.RunOf(early, whole), 0);

        Assert.That(findings.Select(found => found.Message), Has.One.Contains(table.Name));
        Assert.That(PebbleState.Of(whole, new AuditNotes()), Is.Not.Null);
        Assert.That(PebbleState.Of(early, new AuditNotes()), Is.Null);
    }

    [Test]
    public void A_missing_peers_file_store_and_log_range_are_reported() => Assert.That(
        Lacks(Sketch.Node("n1", [.. Sketch.Empty(5, 6), .. Sketch.Empty(400, 400)])),
        Is.EqualTo([DataPaths.Peers, "its store (fsm.db)", "entries 7 to 399 of its Raft log"]));

    [Test]
    public void A_Pebble_store_without_its_options_file_is_reported() => Assert.That(
        Lacks(Sketch.Node("n1").WithStore()), Does.Contain("the options file of its store (fsm.db/OPTIONS-…)").And.No.Member("its store (fsm.db)"));

    [TestCase(1UL, false, false, null)]
    [TestCase(2UL, false, true, "the Raft snapshot at index 2, which its log refers to")]
    [TestCase(2UL, true, false, "the store snapshot at index 2, which its Raft snapshot refers to")]
    [TestCase(2UL, true, true, null)]
    public void A_snapshot_needs_both_its_token_and_its_data_file(ulong index, bool hasToken, bool hasRows, string? lacked)
    {
        var node = Sketch.Node("n1", new ForgedEntry(2, index, []) { IsSnapshot = true })
            .WithFile($"data/n1/snap/2-{(hasToken ? index : 9):x16}.snap", ForgedSnapshot.Token(index, 0))
            .WithSnapshot(hasRows ? index : 9);

        Assert.That(Lacks(node).SingleOrDefault(lack => lack.Contains("snapshot", StringComparison.Ordinal)), Is.EqualTo(lacked));
    }

    [TestCase(336UL, 0)]
    [TestCase(335UL, 1)]
    public void A_store_at_rest_is_at_most_64_entries_behind(ulong applied, int doubts) =>
        Assert.That(Lacks(Sketch.Node("n1"), applied), Has.Exactly(doubts).StartsWith("its store's writes after"));

    [Test]
    public void Small_files_are_read_in_the_last_capture_only()
    {
        var node = Sketch.Node("n1").WithFile("raft-engine", [0xFF]);

        var findings = Judge(Sketch.RunOf(node.Image("early"), node.Image("final")), 0);

        Assert.That(findings[0].Whereabouts(), Is.EqualTo("n1 early"));
        Assert.That(findings.Where(found => found.Kind == "unreadable").Select(found => (found.Whereabouts(), found.Message)), Is.EqualTo(
            [("n1 final raft-engine", "raft-engine of n1 cannot be read, so its contents were not checked")]));
    }

    private static IEnumerable<string> Lacks(ForgedNode node, ulong applied = 0) => Judge(Sketch.Run(node.WithFile("raft-engine", [.. "etcd\n"u8])), applied)
        .Select(found => found.Message["the disk of n1 (final) is missing ".Length..^": that part was not checked".Length]);

    private static Finding[] Judge(RunRecord run, ulong applied)
    {
        using var keys = new DiskKeys(run);
        var notes = new AuditNotes();
        foreach (var image in run.Disks)
            new MissingParts(keys, NodeDuties.Of(run), new CaptureMoments(run), notes).Check(image, DiskWalk.Entries(image, notes, _ => { }), applied, 0);
        return [.. notes.Result().Findings];
    }
}
