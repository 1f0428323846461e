using Elastickv.Jepsen.Checker.Disks.Registry;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Registry;

internal sealed class RegistryRulesTests
{
    private const string Of = "the writer registry of n1";

    private static string N1 => $"{Sketch.Node("n1").FullId:x16}";

    [Test]
    public void Each_defect_of_a_registry_row_is_reported()
    {
        ForgedRow[] rows = [ForgedCluster.Registry(1, 7, 8, 1, 1), Sketch.Writer(2, "n1", 3, 2), Sketch.Writer(9, "n1"), new(Sketch.Writer(3, "n1").Key, [])];

        var findings = Check(Sketch.Node("n1").WithSnapshot(9, rows));

        Assert.That(findings.Said(), Is.EqualTo(
        [
            $"registry-malformed: a row of {Of} is malformed",
            $"registry-node: {Of} lists node 0007 under key 1 with the full id 0000000000000008, which does not end in that short id",
            $"registry-epochs: {Of} says that node {N1} under key 2 was last seen in epoch 2, before its first epoch, 3",
            $"registry-stray: {Of} lists node {N1} under key 9, which no sidecar lists",
        ]));
        Assert.That(findings.Select(Sketch.Whereabouts), Is.All.StartsWith("n1 final data/n1/fsm-snap/0000000000000009.fsm !encryption|writers|"));
    }

    [Test]
    public void Two_nodes_with_one_short_id_collide()
    {
        var findings = Check(
            Sketch.Node("n2").WithSnapshot(9, ForgedCluster.Registry(1, 7, 7, 1, 1)), Sketch.Node("n1").WithSnapshot(9, ForgedCluster.Registry(1, 7, 0x10007, 1, 1)));

        Assert.That(findings.Said(), Is.EqualTo(
            [$"registry-collision: {Of} assigns node id 0007 under key 1 to 0000000000010007, but n2 assigns it to 0000000000000007: both would use the same nonces"]));
    }

    [Test]
    public void Lost_rows_and_epoch_regressions_between_snapshots_are_reported()
    {
        var findings = Check(Sketch.Node("n1").WithSnapshot(8, Sketch.Writer(1, "n1", 1, 2), Sketch.Writer(2, "n1")).WithSnapshot(9, Sketch.Writer(1, "n1")));

        Assert.That(findings.Said(), Is.EqualTo(
        [
            $"epoch-fell: {Of} went backwards: node {N1} under key 1 was last seen in epoch 1, after epoch 2 in data/n1/fsm-snap/0000000000000008.fsm",
            $"registry-lost: {Of} has lost the row of node {N1} under key 2, which data/n1/fsm-snap/0000000000000008.fsm still has",
        ]));
        Assert.That(findings[1].Offset, Is.Zero);
    }

    [Test]
    public void A_registry_row_is_required_after_its_first_committed_registration()
    {
        ForgedEntry[] log = [Sketch.Register(5, 2, "n1", 1), Sketch.Register(6, 1, "n1", 1), Sketch.Register(7, 2, "n1", 1), Sketch.Register(8, 4, "n1", 1)];

        var findings = Check(
            Sketch.Node("n2", log[1..]).CommittedTo(7).WithSnapshot(9),
            Sketch.Node("n1", log).CommittedTo(7).WithSnapshot(5, Sketch.Writer(3, "n1")).WithSnapshot(9, Sketch.Writer(3, "n1")));

        Assert.That(findings.Said(), Is.EqualTo(
        [
            $"registry-lost: {Of} at index 9 is missing node {N1} under key 2, which log entry 5 registers",
            $"registry-lost: {Of} at index 9 is missing node {N1} under key 1, which log entry 6 registers",
        ]));
        Assert.That(findings[0].Whereabouts(), Is.EqualTo("n1 final data/n1/fsm-snap/0000000000000009.fsm"));
    }

    [TestCase(5UL, 9UL, 1u, ExpectedResult = false, TestName = "A state before a retirement may have the key's rows")]
    [TestCase(6UL, 9UL, 1u, ExpectedResult = true, TestName = "A state at a retirement must lack the key's rows")]
    [TestCase(9UL, 9UL, 1u, ExpectedResult = true, TestName = "A state after a retirement must lack the key's rows")]
    [TestCase(9UL, 5UL, 1u, ExpectedResult = false, TestName = "An uncommitted retirement removes no rows")]
    [TestCase(9UL, 9UL, 3u, ExpectedResult = false, TestName = "A retirement removes no rows of another key")]
    public bool A_retirement_removes_rows_although_a_sidecar_lists_the_key(ulong index, ulong committed, uint key) =>
        HasStray(Sketch.Node("n1", Retire(6, key)).CommittedTo(committed).WithSnapshot(index, Sketch.Writer(1, "n1")));

    [Test]
    public void A_key_id_that_is_used_again_after_its_retirement_may_have_rows()
    {
        var node = Sketch.Node("n1", Retire(6, 1), Sketch.Rotate(7, 1)).CommittedTo(9);

        Assert.That(HasStray(node.WithSnapshot(9, Sketch.Writer(1, "n1"))), Is.False);
    }

    [TestCase(4UL, false)]
    [TestCase(5UL, true)]
    [TestCase(6UL, false)]
    public void An_epoch_needs_a_log_entry_if_the_log_is_complete_since_its_key_was_added(ulong index, bool isFound)
    {
        var said = $"registry-not-logged: {Of} lists node {N1} under key 3 in epoch 2, which no log entry registers, although the log is complete since that key was introduced";

        Assert.That(Check(Sketch.Node("n1", Sketch.Rotate(5, 3)).WithSnapshot(index, Sketch.Writer(3, "n1", 1, 2))).Said().SingleOrDefault(), Is.EqualTo(isFound ? said : null));
    }

    [TestCase(5UL, false)]
    [TestCase(6UL, true)]
    public void An_epoch_regression_in_the_log_is_reported_unless_the_entry_was_overwritten(ulong index, bool isFound)
    {
        var findings = Check(Sketch.Node("n1", Sketch.Register(5, 1, "n1", 2), Sketch.Register(index, 1, "n1", 1)));

        var said = $"epoch-fell: a writer's epoch went backwards: entry 6 in the Raft log of n1 registers node {N1} under key 1 with epoch 1, after epoch 2 in entry 5";
        Assert.That(findings.Said().SingleOrDefault(), Is.EqualTo(isFound ? said : null));
        Assert.That(findings.Select(Sketch.Whereabouts), Is.All.EqualTo($"n1 final {Sketch.Wal} node {N1} under key 1"));
    }

    [Test]
    public void At_rest_sidecar_and_registry_agree()
    {
        var run = Sketch.Run(Sketch.Node("n1").WithSnapshot(9, Sketch.Writer(1, "n1", 1, 2), Sketch.Writer(2, "n1", 0, 0), Sketch.Writer(3, "n1", 0, 0)));

        var findings = AtRest(run);

        Assert.That(findings.Said(), Is.EqualTo(
        [
            "epoch-behind: the sidecar of n1 was rolled back: it has epoch 1 under key 1, but epoch 2 was registered",
            "registry-missing: n1 is in epoch 1 under the active key 3, but only epoch 0 is registered",
            "registry-missing: n1 is not registered as a writer under the active key 4",
        ]));
        Assert.That(findings[2].Whereabouts(), Is.EqualTo("n1 final encryption/keys.json keys.4.local_epoch"));
        Assert.That(findings[2].Offset, Is.EqualTo(Captured.Bytes(SidecarFile.Of(run.Disks[0])!).AsSpan().IndexOf("\"4\""u8)));
    }

    [Test]
    public void A_node_that_had_too_little_time_or_timed_out_registering_is_inconclusive()
    {
        RunEvent[] events =
            [new(1, RunEventKind.Healed, "", [], null), new(2, RunEventKind.Note, RunNote.NotRegistered, ["n2"], "why"), new(3, RunEventKind.Capture, "final", [], null)];

        var findings = AtRest(Sketch.Run(Sketch.Node("n1").WithSnapshot(9, Sketch.Writer(3, "n1"))) with { Timeline = [.. events] });

        Assert.That(findings.Said(), Is.EqualTo(
        [
            "registry-late? n1 was captured too soon after it started or received key 4 to tell whether it registers as a writer under that key",
            "registry-late? n2 did not register as a writer while the run waited for it",
        ]));
        Assert.That(findings.Select(Sketch.Whereabouts), Is.EqualTo(["n1 final", "n2"]));
    }

    [Test]
    public void Without_any_registry_only_the_missing_positive_control_is_reported() =>
        Assert.That(AtRest(Sketch.Run(Sketch.Node("n1"))).Said(), Is.EqualTo(["control-dark? positive control not found: keys were bootstrapped, but no disk has a writer registry row"]));

    [Test]
    public void A_store_may_have_more_than_a_snapshot_of_the_same_index()
    {
        using var keys = Sketch.Keys();
        var notes = new AuditNotes();
        var store = new RegistryState(new Disk("n1").Image, "f", 9, new Dictionary<(uint KeyId, ushort Node), RegistryRow> { [(1, 7)] = new(1, 7, 7, 1, 1) });

        new RegistryRules(keys, new EndedKeys(Sketch.Run(), keys, []), notes)
            .JudgeOverTime([store, store with { IsSnapshot = true, Rows = new Dictionary<(uint KeyId, ushort Node), RegistryRow>() }]);

        Assert.That(notes.Said(), Is.Empty);
    }

    private static ForgedEntry Retire(ulong index, uint key) =>
        Sketch.Entry(index, ForgedCluster.Rotation(3, key, 1, [], Sketch.Node("n1")));

    private static bool HasStray(ForgedNode node) => Check(node).Any(finding => finding.Kind == "registry-stray");

    private static Finding[] AtRest(RunRecord run) => [.. new RegistryChecker().Check(run with { PhasesReached = [Phase.Bootstrapped] }, CancellationToken.None).Findings];

    private static Finding[] Check(params ForgedNode[] nodes) => [.. new RegistryChecker().Check(Sketch.Run(nodes), CancellationToken.None).Findings];
}
