using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

/// <summary>Liveness and progress after an absence that is long enough for gRPC's backoff to matter.</summary>
internal sealed class RedialTests
{
    private const int Healed = 1000;

    [TestCase("n3", 10, "n3", ExpectedResult = Verdict.Invalid)]
    [TestCase("n3", 40, "n3", ExpectedResult = Verdict.Unknown)]
    [TestCase("n3", 40, "n2", ExpectedResult = Verdict.Invalid)]
    [TestCase("n3", 40, "n1 n2 n3", ExpectedResult = Verdict.Invalid)]
    [TestCase("n2 n3", 40, "n1 n2 n3", ExpectedResult = Verdict.Unknown)]
    [TestCase("n1 n2 n3", 40, "n1 n2 n3", ExpectedResult = Verdict.Invalid)]
    public Verdict Liveness_is_undecided_only_while_a_redial_is_due(string killed, int seconds, string failing) =>
        CheckLiveness(Probe(Kill(killed, seconds), failing));

    [TestCase(25, ExpectedResult = Verdict.Valid)]
    [TestCase(40, ExpectedResult = Verdict.Invalid)]
    public Verdict A_write_must_succeed_soon_after_the_redial(int served) =>
        CheckLiveness(Probe(Kill("n3", 40), "n3").Calls(Healed + served, Healed + served + 1, "n3", "write"));

    [Test]
    public void A_node_that_has_answered_gets_no_more_time() => Assert.That(
        CheckLiveness(Probe(Kill("n3", 40).Calls(Healed, Healed + 1, "n3", "read"), "n3")),
        Is.EqualTo(Verdict.Invalid));

    [TestCase(120, 80, 60, ExpectedResult = Verdict.Unknown)]
    [TestCase(40, 80, 60, ExpectedResult = Verdict.Invalid)]
    [TestCase(120, 80, 15, ExpectedResult = Verdict.Invalid)]
    [TestCase(900, 160, 60, ExpectedResult = Verdict.Invalid)]
    public Verdict A_replica_is_not_stalled_while_a_redial_is_due(int absence, int observed, int idle) =>
        Kill("n3", absence)
            .Event(Healed + observed, RaftObserved.Kind, ReplicaObserved.Name, "n3", new ReplicaObserved(5, 9, 0, idle))
            .Check(new ProgressChecker()).Verdict;

    [TestCase("n2 n3", 40, "n1", ExpectedResult = Verdict.Unknown)]
    [TestCase("n2 n3", 10, "n1", ExpectedResult = Verdict.Invalid)]
    [TestCase("n3", 40, "n1", ExpectedResult = Verdict.Invalid)]
    [TestCase("n3", 40, "n3", ExpectedResult = Verdict.Unknown)]
    public Verdict A_group_is_not_stuck_while_its_redial_is_due(string killed, int seconds, string leader) =>
        Probe(Kill(killed, seconds).Elect(Healed, leader), failing: "")
            .Event(Healed + 22, RunEventKind.Note, "group-probe", data: new GroupsUnavailable([2], Seconds: 20))
            .Check(new ShardChecker()).Verdict;

    private static RunSketch Kill(string nodes, int seconds) => nodes.Split(' ')
        .Aggregate(new RunSketch(), (run, id) => run.Fault(Healed - seconds, Healed, "kill", id).Start(Healed, id))
        .Event(Healed, RunEventKind.Healed, "healed");

    private static RunSketch Probe(RunSketch sketch, string failing)
    {
        foreach (var node in sketch.Run.Nodes)
        {
            var fails = failing.Contains(node, StringComparison.Ordinal);
            sketch.Calls(Healed + 1, Healed + (fails ? 21 : 2), node, "write", fails ? "NOTLEADER" : null);
        }

        return sketch;
    }

    private static Verdict CheckLiveness(RunSketch sketch) =>
        sketch.Check(new LivenessChecker(TimeSpan.FromSeconds(20))).Verdict;
}
