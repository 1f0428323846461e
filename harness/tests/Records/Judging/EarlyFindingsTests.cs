using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Records.Judging;

namespace Elastickv.Jepsen.Harness.Tests.Records.Judging;

internal class EarlyFindingsTests
{
    private static readonly RunEvent Tampered = new(1_000_000_000, RunEventKind.Tampered, StartReason.WipedSidecar, ["n2"], null);

    [Test]
    public void A_start_that_should_have_been_refused_is_reported_immediately_and_only_once()
    {
        var early = new EarlyFindings();

        Assert.Multiple(() =>
        {
            Assert.That(early.Add(Tampered), Is.Empty);
            Assert.That(
                early.Add(Start(2, StartReason.WipedSidecar, StartOutcome.Ready)).Single(),
                Does.Contain("n2 started").And.Contain("sidecar removed").And.Contain("2.0 s"));
            Assert.That(early.Add(Start(3, StartReason.Restart, StartOutcome.Ready)), Is.Empty);
        });
    }

    [Test]
    public void An_unexpected_exit_and_an_accepted_forbidden_call_are_reported_immediately()
    {
        var early = new EarlyFindings();

        Assert.Multiple(() =>
        {
            Assert.That(early.Add(new RunEvent(4_000_000_000, RunEventKind.NodeExit, ExitReason.Itself, ["n1"], "exit 1: bang")).Single(), Does.Contain("n1 exited unexpectedly"));
            Assert.That(early.Add(new RunEvent(5_000_000_000, RunEventKind.ForbiddenCall, "a second bootstrap", ["n3"], AdminAnswer.Accepted)).Single(), Does.Contain("a second bootstrap"));
        });
    }

    [Test]
    public void A_correct_refusal_to_start_is_not_reported()
    {
        var early = new EarlyFindings();
        early.Add(Tampered);

        Assert.That(early.Add(Start(2, StartReason.WipedSidecar, StartOutcome.Refused + "exit 1: no sidecar")), Is.Empty);
    }

    [Test]
    public void A_failed_first_start_is_a_finding_only_once_another_node_has_started()
    {
        var early = new EarlyFindings();

        Assert.That(early.Add(Start(1, StartReason.First, StartOutcome.Refused + "exit 1: bang")), Is.Empty);
        Assert.That(early.Add(Start(1, StartReason.First, StartOutcome.Ready) with { Nodes = ["n3"] }), Is.Not.Empty);
    }

    private static RunEvent Start(int second, string reason, string outcome) => new(second * 1_000_000_000L, RunEventKind.NodeStart, reason, ["n2"], outcome);
}
