using Elastickv.Jepsen.Checker.Disks.Envelopes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Envelopes;

/// <summary>The envelope checker names what the evidence kept it from checking, and nothing else.</summary>
internal sealed class EnvelopeGapsTests
{
    [TestCase(Phase.Phase0, "envelopes versions")]
    [TestCase(Phase.Phase1, "versions")]
    [TestCase(Phase.Rewritten, "envelopes early-sealing versions")]
    [TestCase(Phase.RotatedStorage, "envelopes versions rotated-storage-index")]
    public void A_disk_without_envelopes_has_coverage_gaps(string phase, string names) =>
        AssertGaps(Sketch.Run(Sketch.Node("n1")) with { PhasesReached = [phase] }, names);

    [TestCase(1, 0)]
    [TestCase(0, 1)]
    [TestCase(1, 1)]
    public void A_single_envelope_leaves_only_the_versions_coverage_gap(int rows, int entries) => AssertGaps(
        Sketch.Run(Sketch.Node("n1", [.. Enumerable.Repeat(Sketch.Entry(201, [2]), entries)])
            .WithStore([.. Enumerable.Repeat(Sketch.Sealed("a", 5), rows)])),
        "versions");

    [Test]
    public void A_complete_rollout_has_no_coverage_gap() => AssertGaps(new ForgedCluster().Run(), "");

    [Test]
    public void A_single_group_before_the_Raft_cutover_has_no_multi_group_coverage_gap() =>
        AssertGaps(Sketch.Run(CreateNode().WithStore(Sketch.Sealed("a", 5))), "versions");

    [Test]
    public void Several_groups_are_checked_by_order_and_have_readable_logs() => AssertGaps(
        AddGroup(CreateNode(), Sketch.Sealed("a", 5)) with { PhasesReached = [Phase.RotatedStorage] },
        "versions raft-envelope group-cutover");

    [TestCase("", "")]
    [TestCase("1", "")]
    [TestCase("0", "control-dark?")]
    [TestCase("2", "key-purpose")]
    [TestCase("x", "envelope-short control-dark?")]
    [TestCase("0 1 1 3 3", "")]
    [TestCase("1 0", "clear-after-cutover")]
    [TestCase("1 3 1", "rotated-key-used")]
    public void Another_group_must_use_its_keys_in_order(string keys, string kinds)
    {
        var rows = keys.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select((key, at) => key switch
        {
            "0" => Sealer.Clear($"r{at}", 5, [1]),
            "x" => new ForgedRow(Sealer.RowKey("x", 5), [2, .. new byte[9]]),
            _ => Sketch.Sealed($"r{at}", 5, (uint)(key[0] - '0')),
        });
        var run = AddGroup(
            CreateNode().WithStore(Sketch.Sealed("a", 5)), [Sketch.Applied(1), Sketch.Applied(2), .. rows]);

        Check(run with { PhasesReached = [Phase.Phase1] }).AssertKinds(kinds);
    }

    [Test]
    public void The_rows_of_a_restored_snapshot_have_no_order() => Assert.That(
        Check(AddGroup(CreateNode(), Sketch.Sealed("a", 5), Sealer.Clear("b", 4, [1]), Sketch.Applied(9))).Findings,
        Is.Empty);

    [Test]
    public void The_default_group_needs_an_encrypted_row_even_if_it_has_no_rows() =>
        Check(AddGroup(CreateNode(), Sketch.Sealed("a", 5)) with { PhasesReached = [Phase.Phase1] })
            .AssertKinds("control-dark?");

    private static ForgedNode CreateNode() =>
        Sketch.Node("n1", Sketch.Rotate(150, 3)).WithSidecar("cutover_index\": 200", "cutover_index\": 0");

    private static RunRecord AddGroup(ForgedNode node, params ForgedRow[] rows) =>
        Sketch.Run(node.WithFile("data/n1/group-2/fsm.db/000004.log", Sketch.StoreLog(4, 1, rows)));

    private static CheckResult Check(RunRecord run) => new EnvelopeChecker().Check(run, CancellationToken.None);

    private static void AssertGaps(RunRecord run, string names)
    {
        var gaps = Check(run).NotTested;

        Assert.That(string.Join(' ', gaps.Select(gap => gap.Name)), Is.EqualTo(names));
        gaps.Select(gap => $"{gap.Reason}: {gap.Why}").AssertSnapshot();
    }
}
