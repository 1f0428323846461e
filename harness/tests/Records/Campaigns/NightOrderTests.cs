using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

[TestFixture]
internal sealed class NightOrderTests
{
    [Test]
    public void Short_nights_run_every_scenario_before_they_repeat_one()
    {
        var runs = (from name in "abcdef"
                    from seed in (ulong[])[1, 2]
                    select CampaignSample.Scenario($"{name}", seed: seed)).ToList();
        var earlier = new List<RunOutline>();

        for (var night = 0; night < 4; night++)
        {
            foreach (var run in NightOrder.LongestWaitingFirst(runs, earlier).Take(2))
                earlier.Add(Outline(run, DateTimeOffset.UnixEpoch.AddDays(night)));
        }

        Assert.That(string.Concat(earlier.Select(run => run.Scenario)), Is.EqualTo("abcdefab"));
    }

    [TestCase(1, Verdict.Valid, ExpectedResult = "head")]
    [TestCase(1, null, ExpectedResult = "again")]
    [TestCase(4, null, ExpectedResult = "head")]
    public string Untested_subjects_are_retried_first_a_limited_number_of_times(int tries, Verdict? verdict)
    {
        var outcomes = Enumerable.Repeat(CampaignSample.Outcome(WithBank(CampaignSample.Run("tried")), verdict), tries)
            .Append(CampaignSample.Outcome(CampaignSample.Run("plain"), Verdict.Valid));

        return NightOrder
            .UntestedFirst([CampaignSample.Run("head"), WithBank(CampaignSample.Run("again"))], [.. outcomes], [])
            .First().Name;
    }

    [TestCase(1, ExpectedResult = "rare")]
    [TestCase(2, ExpectedResult = "oldest")]
    public string Every_other_scenario_may_be_chosen_for_what_no_generated_plan_has(int begun) => NightOrder.UntestedFirst(
        [CampaignSample.Scenario("oldest"), WithBank(CampaignSample.Scenario("rare"))],
        [],
        [.. Enumerable.Repeat(CampaignSample.Scenario("running"), begun)]).First().Name;

    [TestCase(0, ExpectedResult = "oldest")]
    [TestCase(1, ExpectedResult = "rare")]
    public string A_scenario_is_preferred_once_a_generated_plan_has_missed_its_subject(int misses)
    {
        var swarm = WithBank(CampaignSample.Run("swarm"));

        return NightOrder.UntestedFirst(
            [swarm, CampaignSample.Scenario("oldest"), WithBank(CampaignSample.Scenario("rare"))],
            [.. Enumerable.Repeat(CampaignSample.Outcome(swarm, null), misses)],
            [CampaignSample.Scenario("running")]).First(run => run.Plan.Scenario is not null).Name;
    }

    [TestCase("other", ExpectedResult = "other")]
    [TestCase("done", ExpectedResult = "swarm")]
    public string Scenarios_get_most_of_the_time_until_each_has_run(string next) => NightOrder.Next(
        [CampaignSample.Run("swarm"), CampaignSample.Scenario(next, seed: 2)],
        [(CampaignSample.Run("swarm"), 60), (CampaignSample.Scenario("done"), 60)],
        [])!.Name;

    [TestCase(0, ExpectedResult = "first")]
    [TestCase(20, ExpectedResult = "second")]
    [TestCase(40, ExpectedResult = "swarm")]
    public string Dense_runs_go_first_in_turn_until_they_have_their_share(double seconds)
    {
        var (first, second) = (Dense("first"), Dense("second"));
        (CampaignRun, double)[] spent = seconds == 0 ? [] : [(first, seconds), (CampaignSample.Scenario("done"), 100)];

        return NightOrder.Next([CampaignSample.Run("swarm"), first, second], spent, [])!.Name;

        static CampaignRun Dense(string name)
        {
            var run = CampaignSample.Scenario(name);
            return run with { Plan = run.Plan with { Settings = run.Plan.Settings.MakeDense() } };
        }
    }

    private static CampaignRun WithBank(CampaignRun run) =>
        run with { Plan = run.Plan with { Settings = run.Plan.Settings with { Workload = "bank" } } };

    private static RunOutline Outline(CampaignRun run, DateTimeOffset started) => new()
    {
        Folder = run.Name,
        Started = started,
        Seconds = 1,
        Seed = run.Plan.Seed,
        Workload = run.Plan.Settings.Workload,
        Scenario = run.Name,
        Driver = run.Driver,
        Nodes = 3,
        Verdict = Verdict.Valid,
    };
}
