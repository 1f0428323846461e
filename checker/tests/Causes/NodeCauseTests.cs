using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Causes.NodeErrors;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

/// <summary>Cuts of runs on the real elastickv in which nodes stop or lack their keys.</summary>
internal sealed class NodeCauseTests
{
    private const string Compacted = "guard: read entries [221, 431): requested index is unavailable due to compaction";
    private const string CompactedSignature = "node-down: read entries: requested index is unavailable due to compaction";
    private const string NoSidecar = "failed to serve: read sidecar \"keys.json\": no such file or directory";
    private const string UnknownKey = "2026/12/01 16:25:55 ERROR unwrap failed; halting apply err=\"decrypt it: key_id=4: unknown key_id\"";

    private static readonly string[] Panic = FatalReportsTests.Stack("panic: runtime error: makeslice: cap out of range");

    [Test]
    public void A_crash_shows_its_message_frames_and_the_requests_in_flight()
    {
        var run = new RunSketch().Exit(4, "n2", Panic).Start(4.1, "n2").Exit(9, "n2", Panic);
        run.Call(3.9, "n2", "write", "r12", "no answer: closed");
        run.Call(3.9, "n2", "read", "k", "no answer: closed");
        run.Call(3.9, "n1", "incr", "c1", "no answer: closed");
        run.Call(8.9, "n2", "read", "k", "no answer: closed");

        var cause = run.Found("live", NotLive("n2")).Causes().Single();

        Assert.That(cause.Signature, Is.EqualTo("node-down: panic: makeslice: cap out of range in kv.(*Store).scan"));
        Assert.That(cause.First.Frames[0], Does.Contain("kv/store.go:1080"));
        Assert.That(cause.InFlight, Is.EqualTo(["read k in 2 of 2 crashes", "write r* in 1 of 2 crashes"]));
        Assert.That((cause.Findings, cause.Consequences.Length), Is.EqualTo((3, 0)));
    }

    [Test]
    public void A_line_that_is_logged_during_the_shutdown_does_not_name_the_cause()
    {
        const string Late = "2026/12/01 16:25:55 writer registration: leader not found";
        var exit = new NodeExited(1, Late) { Output = [$"2026/12/01 16:25:55 failed to serve: {Compacted}", Late] };

        var run = new RunSketch().Event(4, RunEventKind.NodeExit, ExitReason.Itself, "n2", exit);

        Assert.That(run.Signatures(), Is.EqualTo([CompactedSignature]));
    }

    [Test]
    public void Replicas_that_halt_at_a_corrupt_entry_are_listed_under_it()
    {
        var run = new RunSketch()
            .Exit(5, "n2", "raft envelope unwrap failed; halting apply: encryption: unknown envelope version: 0x3f")
            .Found("envelopes", new Finding("entry-corrupt", "entry 891") { Node = "n1", Capture = CaptureLabel.Final });

        Assert.That(run.Signatures(), Is.EqualTo(["entry-corrupt"]));
    }

    [Test]
    public void Crashes_of_old_runs_are_looked_up_in_the_log_in_their_order()
    {
        var run = new RunSketch()
            .Log("n2", [.. Panic, .. FatalReportsTests.Stack("panic: oops")])
            .Exit(4, "n2", Panic[^1])
            .Exit(5, "n2", Panic[^1]);

        Assert.That(run.Causes().Select(cause => cause.First.Message[^4..]), Is.EqualTo(["ange", "oops"]));
    }

    [Test]
    public void A_node_that_came_back_does_not_explain_a_later_outage() => Assert.That(
        new RunSketch().Exit(4, "n2", Panic).Start(5, "n2").Found("live", NotLive("n2")).Signatures(),
        Has.Count.EqualTo(2).And.Member("not-serving"));

    [Test]
    public void The_sidecar_of_a_dead_node_is_listed_under_its_death()
    {
        var cause = new RunSketch().Refuse(4, "n1", Compacted).Found("sidecars", OnDisk("sidecar-not-as-logged", "n1")).Causes().Single();

        Assert.That((cause.Signature, cause.Consequences.Single()), Is.EqualTo((CompactedSignature, "sidecar-not-as-logged")));
    }

    [TestCase(1, "2026/12/25 18:14:47 flag --raftJoinMembers requires --raftJoinAsLearner")]
    [TestCase(2, "    \tthe last line of the usage text")]
    public void Invalid_flags_passed_by_the_suite_make_the_verdict_unknown(int code, string message)
    {
        var run = new RunSketch().Refuse(4, "n1", message, StartReason.Newcomer, code).Event(5, RunEventKind.Healed, "healed");
        run.Call(6, "n2", "write", "r1");
        run.Call(6, "n3", "write", "r1");
        run.Call(6, "n1", "write", "r1", "not sent: refused");
        run.Call(9, "n1", "write", "r1", "not sent: refused");

        Assert.That(run.Check(new RefusalChecker()).Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(run.Check(new LivenessChecker(TimeSpan.FromSeconds(2))).Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [Test]
    public void A_panic_on_a_rolled_back_disk_is_a_refusal_until_the_node_is_wiped()
    {
        var run = new RunSketch().Start(3, "n2", StartReason.SpoiltDisk).Exit(4, "n2", Panic).Log("n2", Panic);

        Assert.That(run.Check(new RefusalChecker()).Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(run.Found("live", NotLive("n2")).Signatures(), Is.EqualTo(["not-serving"]));
        Assert.That(
            run.Start(5, "n2", StartReason.Newcomer).Exit(6, "n2", Panic).Check(new RefusalChecker()).Verdict,
            Is.EqualTo(Verdict.Invalid));
    }

    [TestCase("n2", "another check failed")]
    [TestCase("n3", Compacted)]
    public void A_refusal_after_tampering_is_not_reached_if_an_intact_start_is_refused_too(string node, string message)
    {
        var run = new RunSketch()
            .Fault(3, 6, "rollback-sidecar", "n2")
            .Refuse(4, "n2", Compacted, StartReason.OlderSidecar)
            .Refuse(5, node, message);

        var result = run.Check(new RefusalChecker());

        Assert.That(result.Findings.Single(finding => finding.IsDoubt).Subject, Is.EqualTo("rollback-sidecar"));
        Assert.That(
            result.NotTested.Select(item => (item.Reason, item.Name)),
            Is.EqualTo([(UntestedReason.NotReached, "rollback-sidecar")]));
    }

    [Test]
    public void An_unimplemented_call_is_unsupported_and_not_refused()
    {
        var reply = new AdminReplied(AdminResult.Refused) { Status = "Unimplemented" };

        var result = new RunSketch()
            .Fault(1, 3, "admin-early", "n1")
            .Event(2, RunEventKind.ForbiddenCall, "a retirement", "n1", reply)
            .Check(new AdminChecker());

        Assert.That(result.Looked["refused"], Is.Zero);
        Assert.That(result.NotTested.Select(item => (item.Reason, item.Name)), Is.EqualTo([(UntestedReason.Unsupported, "admin-early")]));
    }

    [Test]
    public void Findings_on_a_node_started_without_its_sidecar_are_grouped_under_that_start()
    {
        var run = new RunSketch().Start(3, "n2", StartReason.WipedSidecar).Exit(4, "n2", NoSidecar).Refuse(5, "n2", NoSidecar)
            .Found("envelopes", OnDisk("clear-after-cutover", "n2"), new("clear-after-cutover", "40 more") { Node = "n2" });

        var cause = run.Causes().Single();

        Assert.That(cause.Signature, Is.EqualTo("started-in-spite: wiped-sidecar"));
        Assert.That(cause.Consequences, Is.EqualTo(["cleartext", "node-down"]));
    }

    [Test]
    public void Other_bugs_of_a_node_without_its_sidecar_stay_their_own_causes()
    {
        var run = new RunSketch().Start(3, "n2", StartReason.WipedSidecar).Exit(4, "n2", Panic).Refuse(5, "n2", Compacted)
            .Found("envelopes", OnDisk("clear-after-cutover", "n2"), OnDisk("clear-after-cutover", "n1"));

        Assert.That(run.Signatures(), Has.Count.EqualTo(4).And.Member("cleartext: store").And.Member(CompactedSignature));
    }

    [Test]
    public void Starts_without_several_flags_are_listed_under_the_start_without_one()
    {
        string[] ways = ["without both flags", "without --path", "without --kek"];
        var timeline = ways.SelectMany((way, time) => new RunEvent[]
        {
            new(time, RunEventKind.Tampered, StartReason.DroppedFlags, ["n1"], way),
            new(time, RunEventKind.NodeStart, StartReason.DroppedFlags, ["n1"], StartOutcome.Ready),
        });
        var run = new RunSketch().Run with { Timeline = [.. timeline] };

        var causes = CauseFinder.Find(run, [new RefusalChecker().Check(run, CancellationToken.None)]);

        Assert.That(
            causes.Select(cause => (cause.Signature, cause.Findings)),
            Is.EqualTo([("started-in-spite: dropped-flags: without --path", 2), ("started-in-spite: dropped-flags: without --kek", 1)]));
    }

    [Test]
    public void A_newcomer_that_the_suite_saw_without_keys_has_the_same_signature()
    {
        var run = new RunSketch().Start(3, "n3", StartReason.Newcomer)
            .Event(4, RunEventKind.Note, JoinedWithoutKeys.Note, "n3", new JoinedWithoutKeys("n3", 9))
            .Exit(5, "n3", NoSidecar).Found("disks", OnDisk("sidecar-missing", "n3"), OnDisk("canary-leak", "n3"));

        Assert.That(run.Signatures(), Is.EqualTo(["keys-missed: newcomer"]));
    }

    [Test]
    public void Keys_missed_by_snapshot_have_one_signature_whether_the_node_halts_or_not()
    {
        var halts = new RunSketch()
            .Log("n3", "raft2026/12/01 16:25:54 INFO: restored snapshot [index: 9]", UnknownKey)
            .Found("live", NotLive("n3"));
        var diverges = new RunSketch().Event(3, RunEventKind.Note, RunNote.SnapshotInstalled, "n3", new SnapshotInstalled(9, 2))
            .Found("disks", OnDisk("sidecar-missing", "n3"), OnDisk("canary-leak", "n3"), OnDisk("replica-differs", "n1"));

        Assert.That(halts.Signatures().Concat(diverges.Signatures()), Is.EqualTo(["keys-missed: snapshot", "keys-missed: snapshot"]));
        Assert.That(halts.Causes()[0].Mechanism, Is.EqualTo(Cause.NodeHalted));
    }

    [Test]
    public void A_node_that_missed_keys_and_then_refuses_its_stale_sidecar_has_one_bug()
    {
        var run = new RunSketch().Event(3, RunEventKind.Note, RunNote.SnapshotInstalled, "n3", new SnapshotInstalled(9, 2))
            .Exit(4, "n3", UnknownKey)
            .Refuse(6, "n3", "encryption startup guard: sidecar raft_applied_index is behind the persisted applied index");

        Assert.That(run.Check(new RefusalChecker()).Verdict, Is.EqualTo(Verdict.Invalid));
        Assert.That(run.Signatures(), Is.EqualTo(["keys-missed: snapshot"]));
    }

    [Test]
    public void A_rebuilt_sidecar_that_lacks_a_key_explains_what_its_node_cannot_read()
    {
        var run = new RunSketch().Start(3, "n3", StartReason.Newcomer).Exit(6, "n3", UnknownKey)
            .Found("disks", OnDisk("key-missing", "n3"), OnDisk("rebuilt-without-key", "n3"))
            .Start(7, "n3")
            .Found("live", NotLive("n3"));

        Assert.That(run.Signatures(), Is.EqualTo(["rebuilt-without-key"]));
    }

    [Test]
    public void Cleartext_that_only_a_restored_store_has_comes_from_the_snapshots()
    {
        var run = new RunSketch().Event(3, RunEventKind.Note, RunNote.SnapshotInstalled, "n3", new SnapshotInstalled(9, 2))
            .Found("canary-scan", OnDisk("canary-leak", "n3"), OnDisk("canary-leak", "n1") with { File = "data/fsm-snap/1" });

        Assert.That(run.Signatures(), Is.EqualTo(["cleartext: snapshots"]));
    }

    [Test]
    public void An_unknown_key_without_a_snapshot_is_another_bug() =>
        Assert.That(
            new RunSketch().Log("n3", UnknownKey).Found("live", NotLive("n3")).Signatures(),
            Is.EqualTo(["node-down: decrypt it: unknown key_id"]));

    [Test]
    public void A_new_member_without_keys_explains_halts_of_the_initial_members()
    {
        var run = new RunSketch().Start(3, "n3", StartReason.Newcomer).Exit(6, "n1", "raft envelope decode: got 9 bytes")
            .Found("disks", OnDisk("sidecar-missing", "n3"));

        Assert.That(run.Signatures(), Is.EqualTo(["keys-missed: newcomer"]));
    }

    [TestCase(3, 1)]
    [TestCase(30, 2)]
    public void A_halt_soon_after_a_forbidden_call_results_from_it(int time, int causes) => Assert.That(
        new RunSketch().Fault(1, 4, "incapable-member", "n3").Fault(1.5, 4, "slow-link", "n1")
            .Event(2, RunEventKind.ForbiddenCall, "a bootstrap", "n1", new AdminReplied(AdminResult.Accepted))
            .Exit(time, "n3", "no KEK here")
            .Signatures(),
        Has.Count.EqualTo(causes).And.Member("forbidden-call-accepted: incapable-member"));

    [Test]
    public void A_halt_just_before_the_reply_to_a_forbidden_call_results_from_it() => Assert.That(
        new RunSketch().Fault(1, 4, "incapable-member", "n3").Exit(2, "n3", "no KEK here")
            .Event(3, RunEventKind.ForbiddenCall, "a bootstrap", "n1", new AdminReplied(AdminResult.Accepted)).Signatures(),
        Is.EqualTo(["forbidden-call-accepted: incapable-member"]));

    [Test]
    public void Refusals_of_a_rebuilt_sidecar_belong_to_the_stop_that_began_the_outage()
    {
        var run = new RunSketch().Exit(2, "n1", "disk on fire").Event(3, RunEventKind.Note, RunNote.SidecarRebuilt, "n1")
            .Refuse(4, "n1", "bad sidecar", StartReason.RebuiltSidecar).Start(5, "n1").Exit(6, "n1", "another bug");

        Assert.That(run.Signatures(), Is.EqualTo(["node-down: disk on fire", "node-down: another bug"]));
    }

    [Test]
    public void Cleartext_in_different_places_is_different_bugs_but_snapshots_copy_the_store()
    {
        var run = new RunSketch().Found(
            "canary-scan",
            OnDisk("canary-leak", "n1"),
            OnDisk("canary-leak", "n1") with { File = "data/fsm-snap/1" },
            OnDisk("canary-leak", "n1") with { File = "node.log" });

        Assert.That(run.Signatures(), Is.EqualTo(["cleartext: store", "cleartext: node-log"]));
    }

    private static Finding NotLive(string node) => new("not-live", "") { Node = node };

    private static Finding OnDisk(string kind, string node) =>
        new(kind, "") { Node = node, Capture = CaptureLabel.Final, File = "data/fsm.db/1.sst" };
}
