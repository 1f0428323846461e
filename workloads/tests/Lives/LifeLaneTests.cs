using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Workloads.Lives;
using Elastickv.Jepsen.Workloads.Twins;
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
    public async Task An_ending_stops_at_its_first_violation()
    {
        var fails = When(life => life.Has("recover"), LifeOutcome.Violations, LifeViolations.Unreadable);
        await using var lane = new LifeLane(null, new FakeRunner(fails));

        var trials = await lane.RunStepsAsync(Life.Parse("pair, bootstrap, recover, recover"), after: -1, default);

        Assert.That($"{trials[^1].Life}", Is.EqualTo("pair, bootstrap, recover"));
    }

    [TestCase(null, "accepted", ExpectedResult = false)]
    [TestCase(null, "no answer", ExpectedResult = true)]
    [TestCase("refused", "accepted", ExpectedResult = true)]
    public async Task<bool> A_window_meets_the_base_if_it_is_unclean_or_unlike_the_stored_one(string? old, string now)
    {
        var file = Path.GetTempFileName();
        var (life, earlier) = (GuardTable.Cases.First(one => one.Life.HasVoters).Life, new StoredAnswers());
        if (old is not null)
            await new LifeLane(Answer(old), Answer(old), earlier).RunAsync(life, TrialKind.First, default);
        earlier.TryWrite(file);
        var stored = StoredAnswers.Read(file);
        File.Delete(file);
        await using var lane = new LifeLane(Answer("refused"), Answer(now), stored) { SparesWindows = true };

        return (await lane.RunAsync(life, TrialKind.First, default)).Base is not null;

        static FakeRunner Answer(string text) => new(When(_ => true, LifeOutcome.Answer, text));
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
