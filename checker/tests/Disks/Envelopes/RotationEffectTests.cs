using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

internal sealed class RotationEffectTests
{
    [TestCase(257, "n1", 201UL, true)]
    [TestCase(300, "n1", 201UL, true)]
    [TestCase(256, "n1", 201UL, false)]
    [TestCase(257, "n2", 201UL, false)]
    [TestCase(257, "n1", 200UL, false)]
    [TestCase(0, "n1", 201UL, false)]
    public void After_a_known_rotation_a_leader_may_use_the_old_key_only_for_proposals_in_flight(int entries, string writer, ulong commit, bool isFound)
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Rotate(201, 4)).CommittedTo(commit));
        using var keys = new DiskKeys(run);
        var notes = new AuditNotes();
        var log = DiskWalk.Entries(run.Disks[0], notes, _ => { });
        var effect = new RotationEffect(keys, Rotations.Of(run, keys, CommittedLog.Of(run)), notes);

        for (var index = 201UL; index <= 201 + (ulong)entries; index++)
            effect.Take(run.Disks[0], log, Sketch.At(index), keys.Ring.Find(2)!, new Nonce(Sketch.Id(writer), 1, index));
        var violation = notes.Said().SingleOrDefault();
        effect.Close();

        const string Said = "rotation-without-effect: n1 encrypted more than 256 entries with key 2 after it knew that key 4 had replaced it at index 201";
        Assert.That(violation, Is.EqualTo(isFound ? Said : null));
        Assert.That(notes.Result().Findings.Where(found => !found.IsDoubt).Select(found => found.Whereabouts()), Has.All.EqualTo("n1 final wal"));
        Assert.That(notes.Result().Findings.Count(found => found.IsDoubt), Is.EqualTo(Math.Min(entries, 1)));
    }

    [TestCase(2U, 1UL, false)]
    [TestCase(2U, 3UL, true)]
    [TestCase(4U, 2UL, false)]
    public void Only_the_old_key_counts_and_only_from_the_term_of_the_rotation_on(uint key, ulong term, bool isFound)
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Rotate(201, 4)).CommittedTo(201));
        using var keys = new DiskKeys(run);
        var notes = new AuditNotes();
        var log = DiskWalk.Entries(run.Disks[0], notes, _ => { });
        var effect = new RotationEffect(keys, Rotations.Of(run, keys, CommittedLog.Of(run)), notes);

        for (var index = 202UL; index <= 500; index++)
            effect.Take(run.Disks[0], log, Sketch.At(index, term), keys.Ring.Find(key)!, new Nonce(Sketch.Id("n1"), 1, index));

        Assert.That(notes.Said(), Has.Length.EqualTo(isFound ? 1 : 0));
    }

    [Test]
    public void The_key_of_a_later_rotation_that_was_compacted_away_is_not_an_old_key()
    {
        var run = Sketch.Run(Sketch.Node("n1", Sketch.Rotate(201, 2)).CommittedTo(201));
        using var keys = new DiskKeys(run);
        var notes = new AuditNotes();
        var log = DiskWalk.Entries(run.Disks[0], notes, _ => { });
        var effect = new RotationEffect(keys, Rotations.Of(run, keys, CommittedLog.Of(run)), notes);

        for (var index = 600UL; index <= 900; index++)
            effect.Take(run.Disks[0], log, Sketch.At(index), keys.Ring.Find(4)!, new Nonce(Sketch.Id("n1"), 1, index));
        effect.Close();

        Assert.That(notes.Result().Findings, Is.Empty);
    }
}
