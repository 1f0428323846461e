using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

public class AdminFaultTests : FaultFixture
{
    [Test]
    public async Task The_next_step_is_taken_twice_at_once_and_again()
    {
        await BeginAsync(On("n1", new AdminTwice()));

        Assert.That(Control.Calls, Is.EqualTo(Enumerable.Repeat("enable-storage epoch 0", 3)));
    }

    [Test]
    public async Task A_call_that_is_cut_short_has_its_patience_and_its_answer_is_told()
    {
        Control.Trouble.Enqueue((new GrpcException(GrpcStatus.DeadlineExceeded, "too late"), After: true));

        var told = await On("n1", new AdminCutShort { Action = RolloutAction.EnableRaftEnvelope, Patience = TimeSpan.FromMilliseconds(8) }).BeginAsync(Scene, CancellationToken.None);

        Assert.That(told, Does.StartWith("enable-raft-envelope").And.EndWith("8 ms: DeadlineExceeded: too late"));
    }

    [Test]
    public async Task A_follower_that_accepts_a_step_is_put_on_record()
    {
        Control.Trouble.Enqueue((new GrpcException(GrpcStatus.FailedPrecondition, "not leader"), After: false));

        await BeginAsync(On("n1", new AdminMisdirected()));

        Assert.That(Events.Details(RunEventKind.ForbiddenCall), Is.EquivalentTo(new[] { "refused: FailedPrecondition: not leader", AdminAnswer.Accepted }));
    }

    [Test]
    public async Task Every_forged_call_is_made_and_its_answer_put_on_record()
    {
        await BeginAsync(On("n1", new AdminForged()));

        Assert.Multiple(() =>
        {
            Assert.That(Events.Names(RunEventKind.ForbiddenCall), Is.Unique);
            Assert.That(Events.Names(RunEventKind.ForbiddenCall).Count(), Is.EqualTo(12));
            Assert.That(Events.Details(RunEventKind.ForbiddenCall), Is.All.EqualTo(AdminAnswer.Accepted), "this leader takes everything");
        });
    }

    [Test]
    public void An_unknown_step_is_refused() => Assert.That(() => new AdminTwice { Action = "decrypt" }, Throws.TypeOf<PlanException>().With.Message.Contains("decrypt"));
}
