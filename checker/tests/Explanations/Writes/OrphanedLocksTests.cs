using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Tests.Explanations.Rules;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Explanations.Writes;

internal sealed class OrphanedLocksTests
{
    private const int Busy = 40;

    [TestCase("EVAL", "no answer: timeout", 2, ExpectedResult = Verdict.Valid)]
    [TestCase("EVAL", "no answer: timeout", 1, ExpectedResult = Verdict.Invalid)]
    [TestCase("EVAL", "txn locked", 2, ExpectedResult = Verdict.Invalid)]
    [TestCase("GET", "no answer: timeout", 2, ExpectedResult = Verdict.Invalid)]
    public Verdict Busy_replies_are_explained_only_while_two_scripts_wait_for_the_lock(
        string command, string error, int waiting)
    {
        var logged = new LoggedRun().Entry(1, 1, TestRows.Text("o1", "5")).As(RequestPhase.Prepare);
        logged.Timeline.Add(RunEvent.Of(1, RaftObserved.Kind, GroupLeaderSeen.Name, ["n1"], new GroupLeaderSeen(2)));
        for (var count = 0; count < waiting + Busy; count++)
            logged.Fails(count < waiting ? "read o1 nil" : "read o2 nil", count < waiting ? error : "BUSY overloaded");
        var stored = logged.ToRecord();
        var run = RunEdits.KeepLog(stored, stored with
        {
            History = new(
                [.. stored.History.Select(one => one with { Time = one.Time * 250, Process = (int)one.Index / 2 })]),
            RequestOf = call => ClientRequest.Of(call) with { Commands = [command] },
        });
        var rule = TimelineRules.All.Single(one => one.Name == "orphaned-locks");

        return Rule.Decide(rule.Check(run, [rule.Entry]));
    }
}
