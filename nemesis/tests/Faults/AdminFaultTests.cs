using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Clusters.Admin;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis.Tests.Faults;

internal sealed class AdminFaultTests : FaultFixture
{
    [Test]
    public async Task AdminTwice_sends_the_next_step_three_times()
    {
        await BeginAsync(On("n1", new AdminTwice()));

        Assert.That(Control.Calls, Is.EqualTo(Enumerable.Repeat("enable-storage epoch 0", 3)));
    }

    [Test]
    public async Task AdminCutShort_reports_its_deadline_and_the_response()
    {
        Control.Trouble.Enqueue((new GrpcException(GrpcStatus.DeadlineExceeded, "too late"), After: true));

        var told = await On("n1", new AdminCutShort { Action = RolloutAction.EnableRaftEnvelope, Patience = TimeSpan.FromMilliseconds(8) }).BeginAsync(Scene, CancellationToken.None);

        Assert.That(told, Does.StartWith("enable-raft-envelope").And.EndWith("8 ms: DeadlineExceeded: too late"));
    }

    [Test]
    public async Task The_responses_of_followers_to_a_misdirected_step_are_recorded()
    {
        Control.Trouble.Enqueue((new GrpcException(GrpcStatus.FailedPrecondition, "not leader"), After: false));

        await BeginAsync(On("n1", new AdminMisdirected()));

        Assert.That(Events.Details(RunEventKind.ForbiddenCall), Is.EquivalentTo(new[] { "refused: FailedPrecondition: not leader", AdminAnswer.Accepted }));
    }

    [Test]
    public async Task Every_forged_call_is_sent_and_its_response_is_recorded()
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
