using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

/// <summary>A run is written as its workloads, with an exclamation mark if it showed the cause.</summary>
[TestFixture]
internal sealed class FrequentCauseTests
{
    [TestCase("a! a! b", ExpectedResult = "a,b")]
    [TestCase("a! a,b! a,c! b", ExpectedResult = "c")]
    [TestCase("a,b! a,b! a,b!", ExpectedResult = "a")]
    [TestCase("a,b! a,b! a,b! b", ExpectedResult = "c")]
    [TestCase("a! a! a! a a a a", ExpectedResult = "a,b")]
    public string Plans_likely_to_hit_a_frequent_cause_run_last(string runs)
    {
        CampaignRun[] queue = [Swarm("a,b"), Swarm("a"), Swarm("c")];

        return NightOrder.Next(queue, [], FrequentCause.FindAll(Outcomes(runs), queue))!.Name;
    }

    [TestCase("a! b! c", ExpectedResult = "d")]
    [TestCase("a! b! c!", ExpectedResult = "scenario")]
    public string Scenarios_get_more_time_if_no_generated_plan_avoids_a_frequent_cause(string runs)
    {
        CampaignRun[] queue = [Swarm("d"), CampaignSample.Scenario("scenario")];
        var frequent = FrequentCause.FindAll(Outcomes(runs), queue);

        return NightOrder.Next(queue, queue.Select(run => (run, 60.0)), frequent)!.Name;
    }

    [Test]
    public void A_known_issue_that_lets_runs_finish_is_not_avoided()
    {
        var outcomes = Outcomes("a! a! a!").Select(outcome => outcome with
        {
            Judgement = outcome.Judgement! with { Causes = [outcome.Judgement.Causes[0] with { Known = "U-01" }] },
        });

        Assert.That(FrequentCause.FindAll(outcomes, [Swarm("c")]), Is.Empty);
    }

    private static IEnumerable<CampaignOutcome> Outcomes(string runs) => runs.Split(' ').Select((run, seed) =>
        CampaignSample.Outcome(Swarm(run.TrimEnd('!'), seed), run.EndsWith('!') ? Verdict.Invalid : Verdict.Valid));

    private static CampaignRun Swarm(string workloads, int seed = 0)
    {
        var run = CampaignSample.Run(workloads, seed: (ulong)seed);
        return run with { Plan = run.Plan with { Settings = run.Plan.Settings with { Workload = workloads } } };
    }
}
