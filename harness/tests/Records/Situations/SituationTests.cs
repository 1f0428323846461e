using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Rollouts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Situations;
using Elastickv.Jepsen.Harness.Tests.Fakes;
using Elastickv.Jepsen.Harness.Tests.Plans;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Situations;

internal sealed class SituationTests
{
    private static readonly Plan Plan = PlanSample.Of(
        PlanSample.Kill("f1", FaultTarget.Leader), PlanSample.End("f1"), PlanSample.Begin("f2", new FakeDelay(), "n3"), PlanSample.End("f2"));

    [TestCase(FaultOutcome.Witnessed, "links+nodes")]
    [TestCase(FaultOutcome.NotReached, "nodes")]
    public void A_situation_has_the_phase_and_the_witnessed_faults_of_its_moment(FaultOutcome delay, string faults)
    {
        ImmutableArray<RunEvent> timeline =
        [
            At(0, "", "n1", new RaftObserved(RaftChange.LeaderFound, 1)),
            At(1, RolloutAction.Bootstrap, "", new RolloutEnded(RolloutResult.Done)),
            At(2, "delay", "n3", new FaultBegan("f2")),
            At(3, "kill", "n1", new FaultBegan("f1")),
            At(4, "", "n2", new RaftObserved(RaftChange.LeaderElected, 2)),
            At(5, "kill", "n1", new FaultEnded("f1", null)),
            At(5, "kill", "n1", new FaultWitnessed("f1", FaultOutcome.Witnessed, "")),
            At(6, "delay", "n3", new FaultEnded("f2", null)),
            At(6, "delay", "n3", new FaultWitnessed("f2", delay, "")),
            At(7, RolloutAction.EnableStorageEnvelope, "", new RolloutEnded(RolloutResult.NotDone)),
            At(8, "", "n1", new RaftObserved(RaftChange.SnapshotInstalled, 2)),
        ];

        Situation[] expected =
        [
            new(Phase.Phase0, Situation.KeyOperation, Situation.NoRole, ""),
            new(Phase.Bootstrapped, Situation.Election, Situation.Leader, faults),
            new(Phase.Bootstrapped, Situation.SnapshotInstall, Situation.NoRole, ""),
        ];
        Assert.That(ReachedSituations.Of(Plan, timeline), Is.EqualTo(expected));
    }

    [Test]
    public void Guidance_prefers_unreached_situations_and_counts_its_own_choices()
    {
        var bootstrap = PlanSample.Of(PlanSample.Rollout(RolloutAction.Bootstrap));
        var election = PlanSample.Of(PlanSample.Kill("f1", FaultTarget.Leader), PlanSample.End("f1"));
        var guidance = new Guidance(new Dictionary<Situation, int> { [new(Phase.Phase0, Situation.KeyOperation, Situation.NoRole, "")] = 2 });

        var chosen = Enumerable.Range(0, 4).Select(_ => guidance.Choose([bootstrap, election], _ => TimeSpan.FromSeconds(1))).ToList();

        Assert.That(chosen, Is.EqualTo(new[] { election, bootstrap, election, bootstrap }));
    }

    [Test]
    public void The_campaign_reports_draw_the_matrix_with_its_holes_from_stored_verdicts()
    {
        var outcome = CampaignSample.Outcome(CampaignSample.Run("swarm"), Verdict.Valid);
        var reached = outcome.Judgement! with
        {
            Situations = [new(Phase.Phase2, Situation.Election, Situation.Leader, "disk+partition"), new(Phase.Phase2, Situation.Election, Situation.Follower, "disk")],
        };
        using var file = new MemoryStream();
        VerdictFile.Write(reached, file);
        file.Position = 0;

        var result = new CampaignResult(new Campaign("nightly", false, [outcome.Run]), [outcome with { Judgement = VerdictFile.Read(file, "verdict") }]);

        Assert.Multiple(() =>
        {
            Assert.That(MarkdownSummary.Of(result), Does.Contain("| phase2 | election | L | . | . | LF | . |"));
            Assert.That(CampaignSummary.Of(result), Does.Contain("2 distinct situations; 238 of 240 cells"));
        });
    }

    private static RunEvent At(int second, string name, string node, EventData data) => RunEvent.Of(second * 1_000_000_000L, "", name, [node], data);
}
