using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Workloads.Lives;
using Microsoft.Extensions.Time.Testing;
using static Elastickv.Jepsen.Workloads.Tests.Lives.FakeBuilds;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>Runs 40 guard cases, in each of which two steps take a minute.</summary>
[TestFixture]
internal sealed class NightLimitTests
{
    [Test]
    public async Task A_night_that_fits_runs_every_case()
    {
        var report = await RunAsync(minutes: 100, Correct);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(report.Notes, Has.One.Contains("40 of 40 guard cases"));
        Assert.That(report.NotCompared, Has.None.Contains("guard cases"));
    }

    [Test]
    public async Task A_night_passes_with_a_tenth_of_the_cases_and_names_the_rest()
    {
        var report = await RunAsync(minutes: 9, Correct);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Valid));
        Assert.That(report.NotCompared, Has.One.Contains("36 guard cases, for lack of time"));
    }

    [Test]
    public async Task A_night_with_fewer_is_unknown_and_a_cut_case_does_not_count()
    {
        var report = await RunAsync(minutes: 7, Correct);

        Assert.That(report.Verdict, Is.EqualTo(Verdict.Unknown));
        Assert.That(report.Doubts, Is.EqualTo(["only 3 of the 40 guard cases were run; give a larger --budget"]));
    }

    [Test]
    public async Task Harm_in_the_step_at_which_the_time_ends_fails_the_night()
    {
        var lossy = When(life => life.Has("fill"), LifeOutcome.Violations, LifeViolations.LostSet);

        Assert.That((await RunAsync(minutes: 1, lossy)).Verdict, Is.EqualTo(Verdict.Invalid));
    }

    private static async Task<TwinReport> RunAsync(int minutes, Build build)
    {
        var time = new FakeTimeProvider();
        await using var lane = new LifeLane(null, new FakeRunner((life, earlier, outcome) =>
        {
            time.Advance(TimeSpan.FromMinutes(life.Step.Name == "fill" ? 1 : 0));
            return build(life, earlier, outcome);
        }));
        var comparison = new LifeComparison(Lend(lane), new([], []), time)
        {
            Budget = TimeSpan.Zero,
            MayOverrun = true,
            Limit = TimeSpan.FromMinutes(minutes),
            Guards = [.. Enumerable.Repeat(GuardTable.Create("slow BS+, fill, fill".Split(' ')), 40)],
        };
        return await comparison.RunAsync(new("base", "candidate", 1), CancellationToken.None);
    }
}
