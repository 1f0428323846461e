using System.Text;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class MissingKeysTests
{
    private const string Store = "data/n2/fsm.db/000005.sst";

    [TestCase("rotated-key-used", "n2", Store, "known")]
    [TestCase("rotated-key-used", "n3", Store, "new")]
    [TestCase("canary-leak", "n2", Store, "new")]
    [TestCase("lost-version", "n2", Store, "new")]
    [TestCase("nonce-reused", "n2", Store, "new")]
    [TestCase("replica-stalled", "n2", null, "new")]
    public void A_missed_rotation_explains_only_that_its_node_uses_the_old_key(string kind, string node, string? file, string labels) =>
        Assert.That(Explain(hasCutover: true, snapshot: 10, kind, node, file), Is.EqualTo(labels));

    [TestCase(Store, "known")]
    [TestCase("node.log", "new")]
    public void A_missed_cutover_explains_cleartext_in_the_store(string file, string labels) =>
        Assert.That(Explain(hasCutover: false, snapshot: 10, "canary-leak", "n2", file), Is.EqualTo(labels));

    [Test]
    public void A_snapshot_does_not_explain_a_later_change_that_was_missed() =>
        Assert.That(Explain(hasCutover: true, snapshot: 5, "rotated-key-used", "n2", Store), Is.EqualTo("new"));

    [TestCase("enable-raft-envelope", "n2", ExpectedResult = "known")]
    [TestCase("enable-raft-envelope", "n3", ExpectedResult = "new")]
    [TestCase("rotate-storage", "n2", ExpectedResult = "new")]
    public string Only_a_node_that_cannot_open_entries_may_skip_them(string missed, string node) =>
        Explain(hasCutover: true, snapshot: 10, "log-not-applied", node, Store, missed, "entries skipped");

    [TestCase("n2", 6, ExpectedResult = "known")]
    [TestCase("n3", 6, ExpectedResult = "new")]
    [TestCase("n2", 15, ExpectedResult = "new")]
    public string A_step_that_a_fault_took_early_is_missed_only_by_its_node_and_by_snapshot(string away, int snapshot)
    {
        var caughtUp = new IssueTrigger(TriggerEvent.Snapshot) { During = new(TriggerEvent.Fault) };
        var when = new IssueTrigger(TriggerEvent.Step) { During = caughtUp };

        return Explain(hasCutover: true, snapshot, "rotated-key-used", "n2", Store, away: away, when: when);
    }

    [TestCase("unknown key_id", ExpectedResult = "known")]
    [TestCase("cipher: message authentication failed", ExpectedResult = "known new")]
    [TestCase("disk quota: record too long", ExpectedResult = "known new")]
    public string A_missed_key_does_not_hide_another_halt(string error) =>
        Explain(hasCutover: true, snapshot: 10, "not-live", "n2", file: null, halt: $"open envelope 1: {error}");

    private static string Explain(
        bool hasCutover,
        double snapshot,
        string kind,
        string node,
        string? file,
        string missed = "rotate-storage",
        string? variant = null,
        string? away = null,
        IssueTrigger? when = null,
        string? halt = null)
    {
        var wrapped = Convert.ToBase64String(new byte[60]);
        var sidecar = $$$"""
            {"version":1,"raft_applied_index":9,"storage_envelope_active":{{{(hasCutover ? "true" : "false")}}},
             "storage_envelope_cutover_index":{{{(hasCutover ? 9 : 0)}}},"raft_envelope_cutover_index":0,"active":{"storage":1,"raft":2},
             "keys":{"1":{"purpose":"storage","wrapped":"{{{wrapped}}}","created":"2026-01-01T00:00:00Z","local_epoch":0},
                     "2":{"purpose":"raft","wrapped":"{{{wrapped}}}","created":"2026-01-01T00:00:00Z","local_epoch":0} } }
            """;
        var sketch = new RunSketch().Elect(1, "n1").Event(20, RunEventKind.Capture, CaptureLabel.Final)
            .Event(snapshot, RunEventKind.Note, RunNote.SnapshotInstalled, "n2", new SnapshotInstalled(50, 9));
        if (away is not null)
            sketch.Fault(4, 5, "incapable-member", away);
        (int, string, uint?)[] steps =
            [(2, "bootstrap", 1), (3, "enable-storage-envelope", null), (7, missed, 3)];
        foreach (var (time, step, key) in steps)
        {
            var ended = new RolloutEnded(RolloutResult.Done) { StorageKey = key };
            sketch.Event(time, RunEventKind.RolloutBegin, step)
                .Event(time + 0.1, RunEventKind.RolloutEnd, step, data: ended);
        }

        var disk = new DiskImage(
            "n2", CaptureLabel.Final, [DiskFile.Of("encryption/keys.json", Encoding.UTF8.GetBytes(sidecar))]);
        if (halt is not null)
        {
            var log = $"2026/12/25 18:13:00 start\n2026/12/25 18:13:15 ERROR shutting down due to error err=\"{halt}\"\n";
            disk = disk with { Files = disk.Files.Add(DiskFile.Of("node.log", Encoding.UTF8.GetBytes(log))) };
        }

        var issue =
            new ExplainedIssue("K-1", "K-1", [new MissingKeysExplanation(when ?? new(TriggerEvent.Snapshot))]);
        var found = new Reporting(
            new Finding(kind, "") { Node = node, File = file, Capture = CaptureLabel.Final, Variant = variant });
        return Explaining.Explain(sketch.Run with { Disks = [disk] }, issue, found).Labels();
    }
}
