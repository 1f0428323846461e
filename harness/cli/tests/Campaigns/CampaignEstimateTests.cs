using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[TestFixture]
internal sealed class CampaignEstimateTests
{
    /// <summary>Gates on two cores, whose runs had usual times of 44 minutes in all.</summary>
    [TestCase(3, 1.2, 20.4)]
    [TestCase(3, 4.5, 26)]
    [TestCase(4, 4.5, 26.1)]
    public void Estimates_are_within_25_percent_of_recorded_gate_durations(int jobs, double election, double minutes) => Assert.That(
        44 * CampaignEstimate.Slowdown(jobs, cores: 2, TimeSpan.FromSeconds(election)) / jobs,
        Is.EqualTo(minutes).Within(25).Percent);

    [TestCase(0, 0, null, ExpectedResult = 20)]
    [TestCase(20, 60, null, ExpectedResult = 10)]
    [TestCase(20, 120, null, ExpectedResult = 19)]
    [TestCase(20, 1, "no node started", ExpectedResult = 20)]
    [TestCase(40, 60, null, ExpectedResult = 0)]
    public int Finished_runs_correct_the_estimate(int finished, double seconds, string? error)
    {
        var runs = Enumerable.Range(0, 40).ToDictionary(number => $"{number}", _ => 60.0, StringComparer.Ordinal);

        return new CampaignEstimate(runs, jobs: 2)
            .MinutesLeft(runs.Keys.Take(finished).Select(id => new CampaignEntry(id, seconds, Folder: null, error)));
    }
}
