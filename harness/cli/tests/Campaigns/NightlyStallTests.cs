using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Nemesis;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class NightlyStallTests
{
    private static readonly MachineAbilities Able = MachineAbilities.OfProcesses with { PowerObstacle = null };
    private static readonly string[] Stalls = ["stall-disk", "stall-group"];

    [Test]
    public void Only_the_nightly_has_long_stalls()
    {
        var planner = CreatePlanner(Able);

        Assert.That(ListStalls(DefineNight(planner)), Is.EqualTo(Stalls));
        Assert.That(ListStalls(CampaignCatalogue.GateOf(planner)), Is.Empty);
        Assert.That(ListStalls(CampaignCatalogue.PullRequestOf(planner)), Is.Empty);

        IEnumerable<string> ListStalls(CampaignDefinition campaign) =>
            campaign.Parts.SelectMany(planner.Plan).SelectMany(run => run.Plan.Settings.Faults).Where(Stalls.Contains);
    }

    [Test]
    public void A_nightly_lists_the_stalls_that_its_machine_cannot_make()
    {
        var planner = CreatePlanner(Able with { PowerObstacle = "not root", Packets = true });

        var skipped = DefineNight(planner).Parts.SelectMany(planner.Skipped);

        Assert.That(skipped.Select(run => run.Reason.Name), Is.SupersetOf(Stalls));
    }

    private static CampaignDefinition DefineNight(CampaignPlanner planner) =>
        CampaignCatalogue.NightlyOf(7, planner, TimeSpan.FromMinutes(10), new SwarmChoice(7, Reached: null));

    private static CampaignPlanner CreatePlanner(MachineAbilities machine) => new(
        new(new DriverChoice(Driver.Process, ""), machine, Subjects.Name(Driver.Process, null, null, null)),
        FaultCatalogue.All);
}
