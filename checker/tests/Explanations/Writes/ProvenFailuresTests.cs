using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class ProvenFailuresTests
{
    private const string NoBody = "no answer: The response ended prematurely.";
    private const string Name = "bucket\0\u0001--------o1\0\u0001";

    private static readonly OrphanedLocksExplanation Locks = new(new(TriggerEvent.Elected) { AnyNode = true });

    [TestCase("b1", "txn locked", 0, ExpectedResult = true)]
    [TestCase("b", "no answer: timeout", 0, ExpectedResult = true)]
    [TestCase("b2", "txn locked", 0, ExpectedResult = false)]
    [TestCase("b1", "internal error", 0, ExpectedResult = false)]
    [TestCase("k", "BUSY server overloaded", 2, ExpectedResult = true)]
    [TestCase("k", "BUSY server overloaded", 1, ExpectedResult = false)]
    public bool An_orphaned_lock_explains_waits_for_its_key_and_full_slots(string key, string error, int scripts)
    {
        var run = Locked();
        for (var script = 0; script < scripts; script++)
            run.Fails("transfer b [b1 b2 5]", "no answer: timeout");

        return run.Fails($"read {key} nil", error).ExcusesLastFailure(Locks);
    }

    [Test]
    public void A_resolved_lock_explains_no_later_failure()
    {
        var run = Locked().Entry(1, 2, "!redis|str|b1").Entry(3, 4, "k=CNRYa").Calls("write k CNRYa");
        run.Log[1].Phase = RequestPhase.Abort;

        Assert.That(run.Fails("read b1 nil", "txn locked").ExcusesLastFailure(Locks), Is.False);
    }

    [TestCase(false, "u1", "o1", NoBody, ExpectedResult = true)]
    [TestCase(true, "u1", "o1", NoBody, ExpectedResult = false)]
    [TestCase(false, "u2", "o1", NoBody, ExpectedResult = false)]
    [TestCase(false, "u1", "o2", NoBody, ExpectedResult = false)]
    [TestCase(false, "u1", "o1", "internal error", ExpectedResult = false)]
    public bool A_read_may_break_off_only_after_a_failed_put_deleted_its_own_chunk(
        bool isAcknowledged, string deleted, string key, string error)
    {
        var run = new LoggedRun { RequestOf = call => Sends(call, call.Function == "read" ? "GetObject" : "PutObject") }
            .Entry(1, 2, $"!s3|blob|{Name}{deleted}=CNRYa")
            .Entry(2, 3, $"!s3|obj|head|{Name}=\"upload_id\":\"u1\"")
            .Entry(3, 4, $"!s3|blob|{Name}{deleted}");
        run = isAcknowledged ? run.Calls("write o1 CNRYa") : run.Fails("write o1 CNRYa", "internal error");

        return run.Fails($"read {key} nil", error).ExcusesLastFailure(new DestroyedObjectsExplanation());
    }

    [TestCase("o1", false, ExpectedResult = true)]
    [TestCase("o2", false, ExpectedResult = false)]
    [TestCase("o1", true, ExpectedResult = false)]
    public bool Without_a_log_a_missing_chunk_is_explained_but_listed_as_not_tested(string logged, bool isReplaced)
    {
        var run = new LoggedRun { RequestOf = call => Sends(call, call.Function == "read" ? "GetObject" : "PutObject") }
            .Calls("write o1 CNRYc").Fails("write o1 CNRYa", "internal error")
            .Calls(isReplaced ? "write o1 CNRYb" : "read o1 nil")
            .Fails("read o1 nil", NoBody);
        var context = LoseLog(run, $"read chunk failed object_key={logged} err=not found").CreateContext(Locks);
        context.Apply(new DestroyedObjectsExplanation());

        Assert.That(context.Outcome.Declined, Is.EqualTo(run.Gaps));
        return context.Evidence.NotTested.Exists(
            gap => gap.Name == "the loss of o1" && gap.Why.Contains("like K-1", StringComparison.Ordinal));
    }

    [TestCase("k", "deadline exceeded", ExpectedResult = true)]
    [TestCase("m", "deadline exceeded", ExpectedResult = false)]
    [TestCase("m", "txn locked", ExpectedResult = true)]
    public bool Without_a_log_the_node_names_the_locked_key(string key, string error) =>
        LoseLog(Locked(), "retry limit exceeded: key: k: txn locked").Fails($"read {key} nil", error)
            .ExcusesLastFailure(Locks);

    private static LoggedRun LoseLog(LoggedRun run, string line)
    {
        run.Gaps.Add("no log");
        return run.During(new RunSketch().Log("n1", "2026/01/01 00:00:00 ready", $"2026/01/01 00:00:09 {line}"));
    }

    private static ClientRequest Sends(Operation call, string name) =>
        ClientRequest.Of(call) with { Commands = [name] };

    private static LoggedRun Locked()
    {
        var run = new LoggedRun
        {
            RequestOf = call => Sends(call, "EVAL") with { ImpliedKeys = call.Key == "b" ? ["b1"] : [] },
        }.Entry(1, 1, "!redis|str|b1=5");
        run.Log[0].Phase = RequestPhase.Prepare;
        run.Timeline.Add(
            new RunEvent(1, RaftObserved.Kind, GroupLeaderSeen.Name, ["n1"], null) { Data = new GroupLeaderSeen(2) });
        return run;
    }
}
