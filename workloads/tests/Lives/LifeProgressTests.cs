using Elastickv.Jepsen.Workloads.Lives;
using Microsoft.Extensions.Time.Testing;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

internal sealed class LifeProgressTests
{
    [Test]
    public async Task Progress_counts_up_to_the_basic_steps_that_are_then_run()
    {
        var (time, lines) = (new FakeTimeProvider(), new List<string>());
        await using var lane = new LifeLane(null, new FakeRunner((_, _, outcome) =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return outcome;
        }));
        var comparison = new LifeComparison([lane], new([], []), time)
        {
            Budget = TimeSpan.FromMinutes(10),
            LastTier = 0,
            Progress = lines.Add,
        };

        await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);

        var total = LifeExplorer.CountBasicSteps([]);
        Assert.That(lines[0], Does.Match($@"^lives: [1-9]\d of {total} basic steps, 10 min left$"));
        Assert.That(total, Is.EqualTo(comparison.Steps).Within(10).Percent);
    }
}
