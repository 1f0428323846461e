using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal sealed class StarvedRunTests
{
    [TestCase(null, Verdict.Unknown, Verdict.Valid)]
    [TestCase("known", Verdict.Unknown, Verdict.Valid)]
    [TestCase("new", Verdict.Invalid, Verdict.Invalid)]
    public void A_starved_run_passes_only_by_a_repeat_which_hides_no_violation(
        string? crash, Verdict asItIs, Verdict repeated)
    {
        var (run, other) = (CampaignSample.Run("starved"), CampaignSample.Run("other"));
        var found = CampaignSample.Judgement(crash is null ? Verdict.Valid : Verdict.Invalid, "exit", Cause.NodeDown);
        var passed = found.Results[1] with { Checker = "availability" };
        var starved = passed with { Verdict = Verdict.Unknown, Findings = [new("starved", "") { IsDoubt = true }] };
        var first = Attempt(run, found with
        {
            Results = found.Results.Add(starved),
            Causes = crash == "known" ? [found.Causes[0] with { Known = "U-1", Explained = "its stop" }] : found.Causes,
        });

        Assert.That(first.IsWorthRepeating, Is.EqualTo(asItIs == Verdict.Unknown));
        Assert.That(Conclude(first), Is.EqualTo(asItIs));
        Assert.That(Conclude(first, Attempt(run, new([passed]))), Is.EqualTo(repeated));

        Verdict Conclude(params CampaignOutcome[] attempts) => new CampaignResult(
            new Campaign("test", IsComplete: false, [run, other]), [Attempt(other, new([passed])), .. attempts]).Verdict;
    }

    private static CampaignOutcome Attempt(CampaignRun run, RunVerdict verdict) =>
        CampaignSample.Outcome(run, Verdict.Valid) with { Judgement = verdict, AcceptsKnown = true };
}
