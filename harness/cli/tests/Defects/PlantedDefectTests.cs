using Elastickv.Jepsen.Cli.Launch.Defects;
using Elastickv.Jepsen.Cli.Launch.Scenarios;

namespace Elastickv.Jepsen.Cli.Tests.Defects;

[TestFixture]
internal sealed class PlantedDefectTests
{
    [TestCase("U-09", "upstream")]
    [TestCase("D-47", null)]
    public void Only_an_upstream_bug_is_planted_in_the_upstream_profile(string id, string? profile)
    {
        var settings = new PlantedDefect("name", id, "scenario", "checker", "summary").PlantIn(ScenarioSetup.Usual);

        Assert.That(settings.Defect, Is.EqualTo("name"));
        Assert.That(settings.NodeEnv.GetValueOrDefault("ELASTICKV_PROFILE"), Is.EqualTo(profile));
    }
}
