using Elastickv.Jepsen.Cli.Jobs.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

internal sealed class StageProgressTests
{
    private static readonly ICampaignStage[] Stages =
    [
        new Stage("lives", TimeSpan.FromMinutes(3)),
        new Stage("base", TimeSpan.Zero),
        new Stage("cost", TimeSpan.FromMinutes(2)),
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

    private sealed record Stage(string Name, TimeSpan Duration) : ICampaignStage
    {
        public Task RunAsync(StageContext context) => Task.CompletedTask;
    }
}
