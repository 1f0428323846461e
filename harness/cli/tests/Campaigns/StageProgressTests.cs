using Elastickv.Jepsen.Cli.Jobs.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class StageProgressTests
{
    private static readonly StageTime[] Stages =
    [
        new("lives", TimeSpan.FromMinutes(3)),
        new("base", TimeSpan.Zero),
        new("cost", TimeSpan.FromMinutes(2)),
    ];

    [TestCase(0, ExpectedResult = "stage 1 of 3: lives, about 3 min; 5 min left in all")]
    [TestCase(1, ExpectedResult = null)]
    [TestCase(2, ExpectedResult = "stage 3 of 3: cost, about 2 min")]
    public string? A_stage_begins_with_its_place_and_the_time_left(int at) =>
        new StageProgress(Stages, at).FormatStart();

    [TestCase(60, null, ExpectedResult = "lives: about 2 min left")]
    [TestCase(150, "shrinking", ExpectedResult = "lives: about 30 s left (shrinking)")]
    [TestCase(240, null, ExpectedResult = "lives: 4 min so far, which is longer than expected")]
    [TestCase(60, "lives: 40 of 120, 1 min left", ExpectedResult = "lives: 40 of 120, 1 min left")]
    public string Progress_prefers_the_stages_own_count(int seconds, string? activity) =>
        new StageProgress(Stages, 0).Format(TimeSpan.FromSeconds(seconds), activity);

    [Test]
    public void A_stage_beside_another_lasts_for_the_time_of_both() => Assert.That(
        new StageProgress([Stages[0], new("runs", TimeSpan.FromMinutes(1), true), Stages[2]], 1).FormatStart(),
        Is.EqualTo("stage 2 of 3: runs, beside the lives, about 4 min; 6 min left in all"));
}
