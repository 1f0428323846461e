using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class FeatureRunsTests
{
    private static readonly CampaignSubject Plain = new(
        new DriverChoice(Driver.Process, "as asked for"),
        MachineAbilities.OfProcesses,
        Subjects.Name(Driver.Process, binary: null, image: null, commit: null));

    [TestCase("", ExpectedResult = "")]
    [TestCase("rewrap", ExpectedResult = "rewrap-kek")]
    [TestCase("retire", ExpectedResult = "rewrite-and-retire")]
    [TestCase("rewrite retire", ExpectedResult = "rewrite-and-retire")]
    [TestCase("rewrap rewrite retire", ExpectedResult = "rewrap-kek rewrite-and-retire key-operations-missed")]
    [TestCase("write-budget resync-sidecar", ExpectedResult = "operator-commands wiped-sidecar")]
    public string A_pull_request_gains_the_scenarios_of_what_the_probe_found(string names) =>
        ListGained(Probe(Feature.All.Where(feature => names.Split(' ').Contains(feature.Name))));

    [Test]
    public void A_dry_run_lists_those_of_the_declared_features() => Assert.That(
        ListGained(Plain with
        {
            Setup = Overrides.None.Then(settings => settings with { Features = ["rewrap call=RewrapDeks"] }),
        }),
        Is.EqualTo("rewrap-kek"));

    [Test]
    public void A_scenario_that_a_known_issue_would_end_is_left_out() => Assert.That(
        ListGained(Probe([Feature.Rewrap, Feature.Rewrite, Feature.Retire]) with
        {
            Known = new([new("U-11", "link") { Scenario = "follower-misses-rotation" }], Accepts: true),
        }),
        Is.EqualTo("rewrap-kek rewrite-and-retire"));

    private static CampaignSubject Probe(IEnumerable<Feature> found) => Plain with
    {
        Support = NodeSupport.Everything with { Profile = new() { Features = new() { Expected = [.. found] } } },
    };

    private static string ListGained(CampaignSubject subject) =>
        string.Join(' ', List(subject).Except(List(Plain), StringComparer.Ordinal));

    private static IEnumerable<string> List(CampaignSubject subject) => CampaignCatalogue
        .PullRequestOf(new CampaignPlanner(subject, FaultCatalogue.All)).Parts.SelectMany(part => part.Scenarios);
}
