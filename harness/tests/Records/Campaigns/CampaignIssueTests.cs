using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[TestFixture]
internal sealed class CampaignIssueTests
{
    private static readonly KnownIssue Race = new("U-08", "link") { Scenario = "race", Tries = 10 };

    [TestCase(Standing.Shown, true)]
    [TestCase(Standing.NotShown, false)]
    [TestCase(Standing.Untried, false)]
    [TestCase(Standing.NoReproduction, false)]
    public void Only_a_confirmed_bug_is_counted_breaks_a_promise_and_waives_a_fault(Standing standing, bool counts)
    {
        var bug = Race with
        {
            Harms = [Harm.LosesData],
            Breaks = ["linearizable"],
            Avoid = new() { Faults = [new("kill")] },
        };
        var result = Result(Outcome("other", 1, Verdict.Valid, new(Race.Id)));
        var campaign = (result.Campaign with { KnownIssues = [bug] })
            .WithConfirmations([new(Confirmations.None.Standings.Add(bug.Id, standing))]);
        result = result with { Campaign = campaign };

        var harm = HarmSection.Describe(result).Lead;
        var waived = campaign.WaiveLacks([new(UntestedReason.NotApplicable, "kill", "")]).Waivers;

        Assert.That(harm, counts ? Does.StartWith("Yes.") : Does.StartWith("No").And.EndWith("1 unconfirmed bug."));
        Assert.That(PromiseRow.ListAll(result).Any(row => row.Status == PromiseStatus.Known), Is.EqualTo(counts));
        Assert.That(waived.Cover("kill"), Is.EqualTo(counts));
    }

    [TestCase("race")]
    [TestCase("other")]
    public void A_workload_mostly_explained_by_known_issues_is_not_tested(string name)
    {
        var outcome = Outcome(name, 1, Verdict.Invalid, new(Race.Id) { Showed = true });
        var excused = CampaignSample.Judgement(Verdict.Unknown).Results[0] with
        {
            NotTested = [new(UntestedReason.NotReached, "registers", "known issues excused 9 of 10 reads")],
        };
        var judgement = outcome.Judgement! with
        {
            Causes = [outcome.Judgement!.Causes[0] with { Known = $"{Race}" }],
            Remaining = [excused],
        };

        var result = Result(outcome with { Judgement = judgement });

        Assert.That(result.Gaps.Select(gap => gap.Item.Name), Is.EqualTo(["registers"]));
        Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
    }

    private static CampaignOutcome Outcome(string name, ulong seed, Verdict verdict, IssueOutcome issue) =>
        CampaignSample.Outcome(CampaignSample.Scenario(name, seed: seed), verdict) with
        {
            Judgement = CampaignSample.Judgement(verdict) with { Issues = [issue] },
            AcceptsKnown = true,
            KnownIssues = [Race],
        };

    private static CampaignResult Result(params CampaignOutcome[] outcomes)
    {
        var campaign = new Campaign("gate", IsComplete: true, [.. outcomes.Select(outcome => outcome.Run)]);
        return new(campaign with { KnownIssues = [Race], AcceptsKnown = true }, [.. outcomes]);
    }
}
