using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes;
using Elastickv.Jepsen.Checker.Tests.Explanations;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class AvailabilityCheckerTests
{
    [Test]
    public void A_streak_is_invalid_whatever_the_error_says(
        [Values("ERR decrypt value: unexpected EOF", "no answer: timeout", "BUSY server overloaded")] string error,
        [Values("read", "write")] string function) =>
        Assert.That(Check(Healthy().Calls(20, 26, "n2", function, error)), Is.EqualTo(Verdict.Invalid));

    [Test]
    public void A_short_streak_is_valid() =>
        Assert.That(Check(Healthy().Calls(20, 21, "n2", "read", "EOF")), Is.EqualTo(Verdict.Valid));

    [TestCase("n2", Verdict.Valid)]
    [TestCase("n3", Verdict.Invalid)]
    public void A_node_whose_exit_is_detected_late_counts_as_down_since_its_last_response(string exited, Verdict verdict)
    {
        var sketch = Healthy().Calls(20, 40, "n2", "read", "not sent: connect: timeout").Calls(40, 41, "n3", "read")
            .Event(41, RunEventKind.NodeExit, ExitReason.Host, exited, new NodeExited(255, ""));

        Assert.That(Check(sketch), Is.EqualTo(verdict));
    }

    [TestCase(20, 21, Verdict.Valid)]
    [TestCase(20, 28, Verdict.Unknown)]
    [TestCase(20, 45, Verdict.Invalid)]
    [TestCase(40, 46, Verdict.Invalid)]
    public void An_outage_that_a_stall_of_the_suite_may_explain_is_inconclusive(int from, int to, Verdict verdict)
    {
        var sketch = Healthy().Event(25, RunEventKind.Note, SuiteStalled.Note, data: new SuiteStalled(5))
            .Calls(from, to, "n2", "read", "not sent: connect: timeout");

        Assert.That(Check(sketch), Is.EqualTo(verdict));
    }

    [TestCase(29, Verdict.Valid)]
    [TestCase(40, Verdict.Invalid)]
    public void An_election_is_no_outage_unless_it_does_not_end(int elected, Verdict verdict)
    {
        var sketch = Healthy().Event(20, RaftObserved.Kind, "leader-lost", "n1", new RaftObserved(RaftChange.LeaderLost, 1))
            .Calls(20, elected, "n2", "read", "InternalError: internal error").Elect(elected, "n2");

        Assert.That(Check(sketch), Is.EqualTo(verdict));
        Assert.That(sketch.Check(new PersistentErrorChecker()).Verdict, Is.EqualTo(verdict));
    }

    [Test]
    public void A_key_whose_final_reads_all_fail_is_invalid()
    {
        var sketch = Healthy().Event(20, RunEventKind.FinalReads, "final-reads");
        for (var attempt = 0; attempt < 40; attempt++)
            sketch.Call(20 + (attempt / 10.0), "n2", "read", $"k{attempt % 2}", attempt % 2 == 0 ? null : "EOF");

        Assert.That(Check(sketch), Is.EqualTo(Verdict.Invalid));
    }

    [Test]
    public void Recovery_ends_with_the_first_write_after_the_healing()
    {
        var sketch = Healthy().Fault(20, 22, "kill", "n1").Fault(30, 31, "pause", "n1")
            .Calls(21, 22, "n2", "write").Calls(22, 25, "n2", "write", "EOF").Calls(25, 26, "n2", "write");

        Assert.That(
            RecoveryTimes.Measure(sketch.Run, ClientRequest.Of)
                .Select(time => time.Seconds), Is.EqualTo(new double?[] { 3, null }));
    }

    [TestCase(21, "n3", 37, Verdict.Valid)]
    [TestCase(29, "n3", 37, Verdict.Invalid)]
    [TestCase(21, "n3", 45, Verdict.Invalid)]
    [TestCase(21, "n2", 37, Verdict.Invalid)]
    public void A_node_gets_time_to_be_redialled_that_grows_with_its_absence(
        int killed, string node, int end, Verdict verdict)
    {
        var sketch = Healthy().Fault(killed, 30, "kill", "n3").Elect(30, "n1")
            .Calls(30, end, node, "read", "NOTLEADER");

        Assert.That(Check(sketch), Is.EqualTo(verdict));
    }

    [TestCase("kill", "n3", 28, Verdict.Invalid)]
    [TestCase("partition-halves", "n3", 28, Verdict.Invalid)]
    [TestCase("idle", "n1", 28, Verdict.Invalid)]
    [TestCase("kill", "n1", 28, Verdict.Valid)]
    [TestCase("kill", "n1", 38, Verdict.Invalid)]
    [TestCase("kill", "n2", 38, Verdict.Valid)]
    [TestCase("kill", "n1 n3", 38, Verdict.Valid)]
    [TestCase("partition-one-way", "n3", 38, Verdict.Valid)]
    public void A_connected_majority_must_serve_requests(string fault, string nodes, int end, Verdict verdict)
    {
        var sketch = Healthy().Calls(20, end, "n2", "write", "NOTLEADER leader not found");
        foreach (var node in nodes.Split(' '))
            sketch.Fault(20, 40, fault, node);

        Assert.That(Check(sketch), Is.EqualTo(verdict));
    }

    [TestCase(32, Verdict.Valid)]
    [TestCase(44, Verdict.Invalid)]
    public void With_several_groups_a_majority_must_serve_once_all_had_time_to_elect(int end, Verdict verdict)
    {
        var sketch = Healthy().Fault(20, 45, "kill", "n3").Calls(20, end, "n2", "write", "NOTLEADER leader not found")
            .Event(22, RaftObserved.Kind, GroupLeaderSeen.Name, "n1", new GroupLeaderSeen(2));

        Assert.That(Check(sketch), Is.EqualTo(verdict));
    }

    [TestCase(1, false, Verdict.Valid)]
    [TestCase(2, false, Verdict.Invalid)]
    [TestCase(5, false, Verdict.Invalid)]
    [TestCase(5, true, Verdict.Valid)]
    public void Elections_that_no_fault_provoked_add_up(int elections, bool areProvoked, Verdict verdict)
    {
        var sketch = Healthy();
        for (var lost = 20; lost < 20 + (7 * elections); lost += 7)
        {
            sketch.Event(lost, RaftObserved.Kind, "leader-lost", "n1", new RaftObserved(RaftChange.LeaderLost, 1))
                .Calls(lost, lost + 6, "n2", "read", "NOTLEADER").Elect(lost + 6, "n1")
                .Calls(lost + 6, lost + 7, "n2", "read");
            if (areProvoked)
                sketch.Fault(lost - 0.5, lost - 0.4, "reset", "n1");
        }

        Assert.That(Check(sketch), Is.EqualTo(verdict));
    }

    [TestCase("ERR decrypt value: cipher: message authentication failed", StartReason.Restart, Verdict.Invalid)]
    [TestCase("InternalError: value failed integrity check (GCM tag mismatch)", StartReason.Restart, Verdict.Invalid)]
    [TestCase("ERR encryption: unknown key_id", StartReason.Restart, Verdict.Invalid)]
    [TestCase("ERR decrypt value: cipher: message authentication failed", StartReason.SpoiltDisk, Verdict.Valid)]
    [TestCase("ERR envelope cutover in progress", StartReason.Restart, Verdict.Valid)]
    public void One_failed_decryption_is_invalid_unless_a_disk_was_damaged(string error, string start, Verdict verdict)
    {
        var sketch = Healthy().Fault(20, 30, "kill", "n3").Start(21, "n3", start);
        sketch.Call(22, "n3", "read", "k", error);

        Assert.That(sketch.Check(new PersistentErrorChecker()).Verdict, Is.EqualTo(verdict));
    }

    [TestCase("n1", false, "n2", 35, ExpectedResult = Verdict.Invalid)]
    [TestCase("n1", true, "n2", 35, ExpectedResult = Verdict.Invalid)]
    [TestCase("n1", false, "n3", 45, ExpectedResult = Verdict.Invalid)]
    [TestCase("n3", false, "n2", 22, ExpectedResult = Verdict.Invalid)]
    [TestCase("n3", false, "n2", 35, ExpectedResult = Verdict.Valid)]
    [TestCase("n3", false, "n2", 45, ExpectedResult = Verdict.Invalid)]
    [TestCase("n3", true, "n1", 45, ExpectedResult = Verdict.Valid)]
    public Verdict Only_a_leader_passes_on_its_damage(string leader, bool sendsSnapshot, string failing, int time)
    {
        var sketch = Healthy().Start(21, "n3", StartReason.SpoiltDisk).Elect(30, leader);
        if (sendsSnapshot)
            sketch.Event(32, RunEventKind.Note, RunNote.SnapshotInstalled, "n2", new SnapshotInstalled(9, 1));
        sketch.Elect(38, "n2").Start(40, "n3", StartReason.Newcomer);
        sketch.Call(time, failing, "read", "k", "ERR decrypt value: cipher: message authentication failed");

        return sketch.Check(new PersistentErrorChecker()).Verdict;
    }

    [TestCase(3, Verdict.Valid)]
    [TestCase(8, Verdict.Unknown)]
    [TestCase(12, Verdict.Invalid)]
    public void A_write_of_a_fresh_key_does_not_hide_that_other_keys_refuse_writes(int failures, Verdict verdict)
    {
        var sketch = Healthy().Event(20, RunEventKind.Healed, "healed").Event(40, RunEventKind.FinalReads, "reads");
        for (var probe = 0; probe <= failures; probe++)
            sketch.Call(20 + probe, "n1", "write", probe == 0 ? "p1" : "b1", probe == 0 ? null : "txn locked", "1");

        Assert.That(Check(sketch), Is.EqualTo(verdict));
    }

    private static RunSketch Healthy() => new RunSketch().Elect(0.5, "n1").Calls(1, 20, "n2", "read");

    private static Verdict Check(RunSketch sketch) => sketch.Check(new AvailabilityChecker(ClientRequest.Of)).Verdict;
}
