using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs;
using Elastickv.Jepsen.Checker.Tests.Fixtures;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Runs;

internal sealed class AdminCheckerTests
{
    [TestCase("refused: FailedPrecondition: used", Verdict.Valid)]
    [TestCase("silent: no answer within 3 s", Verdict.Valid)]
    [TestCase(AdminAnswer.Accepted, Verdict.Invalid)]
    public void A_forbidden_call_must_not_be_accepted(string answer, Verdict expected)
    {
        var call = new RunEvent(1, RunEventKind.ForbiddenCall, "a rotation to key id 0", ["n1"], answer);

        var result = new AdminChecker().Check(new RunRecord { History = new History([]), Timeline = [call] }, CancellationToken.None);

        Assert.That(result.Verdict, Is.EqualTo(expected));
    }

    [Test]
    public void Calls_are_counted_and_the_accepted_one_is_named()
    {
        var call = new RunEvent(2_500_000_000, RunEventKind.ForbiddenCall, "a second bootstrap", ["n1"], AdminAnswer.Accepted);
        var run = TestRun.Of([], []) with { Timeline = [call, call with { Detail = "refused: no" }, call with { Detail = null }, call with { Kind = RunEventKind.Note }] };

        var result = new AdminChecker().Check(run, CancellationToken.None);

        Assert.That((result.Checker, result.Looked["forbidden-calls"], result.Looked["refused"]), Is.EqualTo(("admin", 3L, 1L)));
        Assert.That(
            result.Findings.Single(),
            Is.EqualTo(new Finding("accepted", "n1 accepted an admin call at 2.5 s that it should have refused: a second bootstrap.") { Node = "n1", Time = call.Time }));
        Assert.That(new AdminChecker().Check(run with { Timeline = [call with { Nodes = [] }] }, CancellationToken.None).Findings.Single().Node, Is.Null);
    }
}
