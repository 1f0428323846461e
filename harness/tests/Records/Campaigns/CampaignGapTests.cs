using System.Collections.Immutable;
using System.Text.Json;
using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Tests.Plans;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal class CampaignGapTests
{
    private static readonly CampaignRun Quiet = CampaignSample.Run("quiet");
    private static readonly CampaignRun Other = CampaignSample.Run("other");

    private static readonly Campaign WithoutPowerLoss = new("gate", IsComplete: true, [Quiet])
    {
        Skipped = [new SkippedRun(CampaignSample.Run("power"), new Untested(UntestedReason.Unavailable, "power-loss", "not root"))],
    };

    [Test]
    public void A_complete_campaign_that_skips_a_run_is_unknown_and_names_the_waiver()
    {
        var result = new CampaignResult(WithoutPowerLoss, [CampaignSample.Outcome(Quiet, Verdict.Valid)]);
        using var junit = new MemoryStream();
        JUnitReport.Write(result, junit);
        junit.Position = 0;
        var skipped = XDocument.Load(junit).Descendants("skipped").Select(element => (string?)element.Parent!.Attribute("classname"));

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(Verdict.Unknown));
            Assert.That(CampaignSummary.Of(result), Does.Contain("--allow-skip power-loss"));
            Assert.That(skipped, Does.Contain("power registers process"));
        });
    }

    [TestCase("power-loss", Verdict.Valid)]
    [TestCase("power", Verdict.Unknown)]
    public void Only_a_waiver_of_the_same_name_counts_and_the_verdict_lists_it(string waiver, Verdict expected)
    {
        var campaign = WithoutPowerLoss with { Waivers = new Waivers([waiver]) };
        var result = new CampaignResult(campaign, [CampaignSample.Outcome(Quiet, Verdict.Valid)]);
        using var file = new MemoryStream();
        CampaignVerdictFile.Write(result, file);
        using var json = JsonDocument.Parse(file.ToArray());

        Assert.Multiple(() =>
        {
            Assert.That(result.Verdict, Is.EqualTo(expected));
            Assert.That(json.RootElement.GetProperty("waivers")[0].GetString(), Is.EqualTo(waiver));
            Assert.That(
                json.RootElement.GetProperty("not-tested")[0].GetProperty("waived").GetBoolean(),
                Is.EqualTo(expected == Verdict.Valid));
        });
    }

    [TestCase("rewrite-values", "slow-rewrite", ExpectedResult = true)]
    [TestCase("slow-rewrite", "rewrite-values", ExpectedResult = false)]
    public bool The_waiver_of_rewrites_covers_slow_ones(string waiver, string name) => new Waivers([waiver]).Cover(name);

    [Test]
    public void A_campaign_that_is_not_complete_only_lists_its_gaps()
    {
        var result = new CampaignResult(WithoutPowerLoss with { IsComplete = false }, [CampaignSample.Outcome(Quiet, Verdict.Valid)]);

        Assert.That((result.Verdict, result.Gaps.Length), Is.EqualTo((Verdict.Valid, 1)));
    }

    [TestCase(UntestedReason.Unsupported, false, Verdict.Unknown)]
    [TestCase(UntestedReason.NotReached, false, Verdict.Unknown)]
    [TestCase(UntestedReason.Avoided, false, Verdict.Unknown)]
    [TestCase(UntestedReason.Avoided, true, Verdict.Valid)]
    [TestCase(UntestedReason.Unsupported, true, Verdict.Unknown)]
    [TestCase(UntestedReason.NotApplicable, false, Verdict.Valid)]
    public void Untested_items_of_a_valid_run_affect_the_gate_verdict(UntestedReason reason, bool acceptsKnown, Verdict expected)
    {
        var campaign = new Campaign("gate", IsComplete: true, [Quiet]) { AcceptsKnown = acceptsKnown };

        Assert.That(new CampaignResult(campaign, [Lacking(Quiet, reason)]).Verdict, Is.EqualTo(expected));
    }

    [TestCase("slow", Verdict.Valid, ExpectedResult = 0)]
    [TestCase("slow", Verdict.Unknown, ExpectedResult = 1)]
    [TestCase("other", Verdict.Valid, ExpectedResult = 1)]
    public int An_expired_wait_of_a_scenario_is_a_gap_until_its_own_repeat_is_valid(string name, Verdict verdict)
    {
        var run = CampaignSample.Scenario("slow");
        var first = CampaignSample.Outcome(run, Verdict.Unknown) with
        {
            Judgement = Judgement(Verdict.Unknown, [new Untested(UntestedReason.NotReached, "waits", "why")], []),
        };
        var second = CampaignSample.Outcome(CampaignSample.Scenario(name), verdict);

        return CampaignGap.Of(new Campaign("gate", IsComplete: true, [run]), [first, second]).Length;
    }

    [Test]
    public void An_item_not_reached_in_one_run_is_not_a_gap_if_another_run_reached_it()
    {
        var campaign = new Campaign("gate", IsComplete: true, [Quiet, Other]);

        var result = new CampaignResult(
            campaign,
            [Lacking(Quiet, UntestedReason.NotReached), CampaignSample.Outcome(Other, Verdict.Valid)]);

        Assert.That(result.Verdict, Is.EqualTo(Verdict.Valid));
    }

    [TestCase(1, Verdict.Valid)]
    [TestCase(2, Verdict.Unknown)]
    public void Skipped_quiet_periods_are_a_gap_only_if_none_took_place(int skipped, Verdict expected)
    {
        var period = new WaitStep { Id = "first", When = new Trigger(), Quiet = true };
        var run = Quiet with { Plan = Quiet.Plan with { Steps = [period, period with { Id = "second" }] } };
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add(QuietPeriodSkipped.Name, skipped);
        var coverage = new CheckResult("coverage", Verdict.Valid, [], looked)
        {
            NotTested = [new Untested(UntestedReason.NotReached, QuietPeriodSkipped.Subject, "why")],
        };
        var outcome = CampaignSample.Outcome(run, Verdict.Valid) with { Judgement = new RunVerdict([coverage]) };

        var result = new CampaignResult(new Campaign("gate", IsComplete: true, [run]), [outcome]);

        Assert.That(result.Verdict, Is.EqualTo(expected));
    }

    [TestCase(UntestedReason.NotReached, true)]
    [TestCase(UntestedReason.Unsupported, false)]
    public void A_run_is_repeated_unless_the_node_lacks_the_feature(UntestedReason reason, bool expected)
    {
        var judgement = Judgement(
            Verdict.Unknown,
            [new Untested(reason, "rewrap", "why")],
            [new Finding("step-not-done", "why") { IsDoubt = true, Subject = "rewrap" }]);

        Assert.That((CampaignSample.Outcome(Quiet, Verdict.Unknown) with { Judgement = judgement }).IsWorthRepeating, Is.EqualTo(expected));
    }

    [TestCase(Verdict.Valid, null, null, null)]
    [TestCase(Verdict.Invalid, null, "failure", "violated: coverage")]
    [TestCase(Verdict.Unknown, UntestedReason.NotReached, "error", "not reached: rewrap")]
    [TestCase(Verdict.Unknown, UntestedReason.Unsupported, "skipped", "unsupported: rewrap")]
    public void JUnit_shows_the_status_of_each_expectation(Verdict verdict, UntestedReason? reason, string? element, string? message)
    {
        var run = Quiet with
        {
            Plan = Quiet.Plan with
            {
                Scenario = new ScenarioCard("quiet", [], [new Expectation("Keys are rewrapped.", ["coverage"])])
            }
        };
        var judgement = Judgement(verdict, reason is { } why ? [new Untested(why, "rewrap", "why")] : [], []);
        var result = new CampaignResult(
            new Campaign("gate", IsComplete: true, [run]),
            [CampaignSample.Outcome(run, verdict) with { Judgement = judgement }]);
        using var junit = new MemoryStream();

        JUnitReport.Write(result, junit);

        junit.Position = 0;
        var problem = XDocument.Load(junit).Descendants("testcase")
            .Single(test => (string?)test.Attribute("name") == "expectation: Keys are rewrapped.").Elements().SingleOrDefault();
        Assert.That((problem?.Name.LocalName, (string?)problem?.Attribute("message")), Is.EqualTo((element, message)));
    }

    [TestCase(UntestedReason.Unsupported, "raft-envelope", 3, true, ExpectedResult = false)]
    [TestCase(UntestedReason.Unsupported, "enable-raft-envelope", 3, true, ExpectedResult = false)]
    [TestCase(UntestedReason.Unsupported, "enable-raft-envelope", 3, false, ExpectedResult = true)]
    [TestCase(UntestedReason.Unsupported, "enable-raft-envelope", 1, true, ExpectedResult = true)]
    [TestCase(UntestedReason.NotReached, "enable-raft-envelope", 1, true, ExpectedResult = false)]
    [TestCase(UntestedReason.NotReached, "enable-raft-envelope", 1, false, ExpectedResult = true)]
    [TestCase(UntestedReason.NotReached, "waits", 1, false, ExpectedResult = false)]
    public bool An_item_missing_from_a_generated_plan_is_a_gap_unless_another_run_covers_it(
        UntestedReason reason, string name, int groups, bool otherTakesStep)
    {
        var settings = Quiet.Plan.Settings with { Groups = groups };
        var lacking = Quiet with { Plan = Quiet.Plan with { Scenario = null, Settings = settings } };
        var step = new RolloutStep { Id = "s", Action = "enable-raft-envelope", When = new Trigger() };
        var other = Other with { Plan = Other.Plan with { Steps = otherTakesStep ? [step] : [] } };

        var gaps = CampaignGap.Of(
            new Campaign("gate", IsComplete: true, [lacking, other]),
            [Valid(lacking, new Untested(reason, name, "why")), Valid(other)]);

        return gaps.Any(gap => gap.Item.Name == name);

        static CampaignOutcome Valid(CampaignRun run, params ImmutableArray<Untested> untested) =>
            CampaignSample.Outcome(run, Verdict.Valid) with { Judgement = Judgement(Verdict.Valid, untested, []) };
    }

    [TestCase(1, ExpectedResult = false)]
    [TestCase(2, ExpectedResult = true)]
    public bool A_fault_that_another_run_avoided_only_at_times_is_no_gap(int avoided)
    {
        var kill = PlanSample.Kill("a", "n1");
        var other = Other with { Plan = Other.Plan with { Steps = [kill, PlanSample.Kill("b", "n1")] } };

        var gaps = CampaignGap.Of(
            new Campaign("gate", IsComplete: true, [Quiet, other]),
            [Without(Quiet, UntestedReason.NotReached), Without(other, UntestedReason.Avoided)]);

        return gaps.Any(gap => gap.Item.Reason == UntestedReason.NotReached);

        CampaignOutcome Without(CampaignRun run, UntestedReason reason)
        {
            var result = Judgement(Verdict.Valid, [new Untested(reason, kill.Fault.Name, "why")], []).Results[0];
            result = result with { Looked = result.Looked.Add($"{kill.Fault.Name}-avoided", avoided) };
            return CampaignSample.Outcome(run, Verdict.Valid) with { Judgement = new RunVerdict([result]) };
        }
    }

    [TestCase(true, false, ExpectedResult = false)]
    [TestCase(false, false, ExpectedResult = true)]
    [TestCase(true, true, ExpectedResult = true)]
    public bool A_partly_reached_item_is_a_gap_only_if_it_went_unchecked(bool isReached, bool isUnchecked)
    {
        var partly = Judgement(Verdict.Valid, [new Untested(UntestedReason.NotReached, "bootstrap", "late")], []).Results[0];
        var other = partly with { NotTested = isUnchecked ? [partly.NotTested[0] with { Why = "no capture" }] : [] };
        partly = isReached ? partly with { Looked = partly.Looked.Add("bootstrap-reached", 1) } : partly;
        var outcome = CampaignSample.Outcome(Quiet, Verdict.Valid) with { Judgement = new RunVerdict([partly, other]) };

        return !CampaignGap.Of(new Campaign("gate", IsComplete: true, [Quiet]), [outcome]).IsEmpty;
    }

    private static CampaignOutcome Lacking(CampaignRun run, UntestedReason reason) =>
        CampaignSample.Outcome(run, Verdict.Valid) with
        {
            Judgement = Judgement(Verdict.Valid, [new Untested(reason, "registers", "why")], [])
        };

    private static RunVerdict Judgement(Verdict verdict, ImmutableArray<Untested> untested, ImmutableArray<Finding> findings) =>
        new([new CheckResult("coverage", verdict, findings, OneFault) { NotTested = untested }]);

    private static ImmutableSortedDictionary<string, long> OneFault =>
        ImmutableSortedDictionary<string, long>.Empty.Add("faults", 1);
}
