using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

internal sealed class LifeLaneTests
{
    private const string Lawful = "cluster, bootstrap, rolling-restart", Compared = "lone, bootstrap";

    [TestCase(Lawful, LifeOutcome.Rows, "s.1: key 1", ExpectedResult = false)]
    [TestCase(Lawful, LifeOutcome.Violations, LifeViolations.ClearStore, ExpectedResult = true)]
    [TestCase(Lawful, LifeOutcome.Status, NoRow, ExpectedResult = true)]
    [TestCase(Lawful, LifeOutcome.Stuck, "no node leads", ExpectedResult = true)]
    [TestCase(Compared, LifeOutcome.Rows, "s.1: key 1", ExpectedResult = true)]
    public async Task<bool> The_base_is_spared_a_clean_life_that_is_not_compared(string life, string field, string fact)
    {
        await using var lane = new LifeLane(new FakeRunner(Correct), new FakeRunner(When(_ => true, field, fact)));

        return (await lane.RunAsync(Life.Parse(life), TrialKind.First, default)).Base is not null;
    }

    [Test]
    public async Task The_base_takes_the_shortest_life_of_a_bug_that_the_candidate_may_have_fixed()
    {
        var old = new FakeRunner(When(_ => true, LifeOutcome.Status, NoRow));
        await using var lane = new LifeLane(old, new FakeRunner(Correct)) { Listed = [Life.Parse(Lawful)] };

        var trial = await lane.RunAsync(Life.Parse(Lawful), TrialKind.First, default);

        Assert.That(trial.Base?.HasExit, Is.True);
    }
}
