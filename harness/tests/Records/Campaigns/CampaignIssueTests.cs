using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.KnownIssues;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[TestFixture]
internal sealed class CampaignIssueTests
{
    private static readonly KnownIssue Race = new("U-08", "link") { Scenario = "race", Tries = 10 };

    [TestCase(0, 0, Verdict.Valid, false)]
    [TestCase(5, 4, Verdict.Valid, false)]
    [TestCase(5, 5, Verdict.Valid, true)]
    [TestCase(5, 5, Verdict.Unknown, false)]
    [TestCase(5, 5, Verdict.Invalid, false)]
    public void An_issue_may_be_fixed_after_enough_triggers_in_runs_that_passed(
        int first, int second, Verdict ofSecond, bool mayBeFixed)
    {
        var result = Result(
            Outcome("race", 1, Verdict.Valid, new(Race.Id) { Triggers = first }),
            Outcome("race", 2, ofSecond, new(Race.Id) { Triggers = second }));

        Assert.That(result.Mended.Contains(Race), Is.EqualTo(mayBeFixed));
    }

    [Test]
    public void An_issue_is_not_fixed_if_any_run_showed_it_or_something_like_it([Values] bool showed)
    {
        var result = Result(
            Outcome("race", 1, Verdict.Valid, new(Race.Id) { Triggers = 99 }),
            Outcome("other", 1, Verdict.Invalid, new(Race.Id) { HasSigns = showed, Declined = showed ? [] : ["late"] }));

        Assert.That(result.Mended, Is.Empty);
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
