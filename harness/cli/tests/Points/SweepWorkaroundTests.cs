using System.Collections.Immutable;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Runs.Execution;
using Elastickv.Jepsen.Nemesis;
using Elastickv.Jepsen.Nemesis.Points;

namespace Elastickv.Jepsen.Cli.Tests.Points;

/// <summary>Crosses each trigger of the crash sweep with each workaround and rule of the shipped list.</summary>
[TestFixture]
internal sealed class SweepWorkaroundTests
{
    private static readonly ImmutableArray<Avoidance> Shipped =
        KnownCauses.Avoidances(KnownIssueFile.ShippedIssues, "elastickv", scenario: null);

    private static readonly KillAtPoint[] Kills = [new() { At = "a" }, new() { At = "b", PowerLoss = true }];

    [Test]
    public async Task No_step_waits_for_a_kill_that_waits_for_the_step([Values(1, 3)] int groups)
    {
        var random = new Random(groups);
        var lists = Shipped.Select(ImmutableArray.Create).Append(Shipped)
            .Concat(Enumerable.Range(0, 10).Select(_ => Shipped.RemoveAll(_ => random.Next(2) == 0)));
        foreach (var avoid in lists)
        {
            var plans = new SweepPlans(ScenarioSetup.Usual with { Groups = groups, Avoid = avoid });
            await ListAdmittedAsync(plans.CreateSurvey(1));
            foreach (var trigger in plans.Triggers)
            {
                var kills = Kills.Take(trigger.PerRun).ToList();
                var admitted = await ListAdmittedAsync(plans.CreateKills(1, trigger, kills));

                // A kill in the rollout is the very trigger of several open bugs.
                if (trigger != CrashTrigger.Rollout)
                    Assert.That(admitted, Has.Count.EqualTo(kills.Count), $"{trigger.Name} with {avoid[0].Issue}");
            }
        }
    }

    [TestCase("storage-rotation")]
    [TestCase("raft-rotation")]
    public async Task A_plan_that_keeps_the_rules_leaves_out_its_kills_in_a_repeated_rotation(string name)
    {
        var plan = CreatePlan(name);

        Assert.That(await ListAdmittedAsync(plan with { Settings = plan.Settings with { Avoid = Shipped } }), Is.Empty);
    }

    [TestCase("storage-rotation", ExpectedResult = "U-05 U-06")]
    [TestCase("raft-rotation", ExpectedResult = "U-05 U-42")]
    [TestCase("restart", ExpectedResult = "")]
    public string A_stored_plan_lets_the_bugs_of_lifted_rules_explain_findings(string name)
    {
        var plan = PlanFile.Parse(PlanFile.Bytes(CreatePlan(name)), "plan.json", FaultCatalogue.All);

        var exposed = KnownCauses.Explain(KnownIssueFile.ShippedIssues, plan, []).Where(issue => !issue.IsAvoided);
        return string.Join(' ', exposed.Select(issue => issue.Id).Where(id => Shipped.Any(one => one.Issue == id)));
    }

    private static Plan CreatePlan(string trigger) => new SweepPlans(ScenarioSetup.Usual with { Avoid = Shipped })
        .CreateKills(1, CrashTrigger.All.Single(one => one.Name == trigger), Kills);

    /// <summary>Takes a plan's steps through the gate, and returns the kills that it admits.</summary>
    private static async Task<List<KillAtPoint>> ListAdmittedAsync(Plan plan)
    {
        var (gate, admitted) = (new AvoidanceGate(plan, [], _ => Task.FromResult(true)), new List<KillAtPoint>());
        foreach (var step in plan.Steps)
        {
            await gate.Settling;
            if (step is RolloutStep rollout)
                Assert.That(gate.EnterStepAsync(rollout, Task.CompletedTask).IsCompleted, $"{step.Id} waits");
            if (step is FaultEndStep end)
                gate.Leave(end.Fault);
            if (step is FaultBeginStep begin
                && await gate.EnterAsync(begin, () => Assert.Fail($"{step.Id} waits"), default)
                    is { AvoidedBecause: null }
                && begin.Fault is KillAtPoint kill)
                admitted.Add(kill);
        }

        return admitted;
    }
}
