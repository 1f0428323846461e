using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Campaigns;
using Elastickv.Jepsen.Cli.Rollouts;
using Elastickv.Jepsen.Cli.Twins;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests;

namespace Elastickv.Jepsen.Cli.Tests.Campaigns;

[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
public sealed class EarlyTwinsTests : IDisposable
{
    private static readonly CampaignResult Done = new(new Campaign("pull-request", IsComplete: false, []), []);

    private static readonly TwinRequest Request =
        new(new RunSubject("process", "new"), new RunSubject("process", "old"), new Overrides([], usual => usual))
        {
            Tables = [],
            Duration = TimeSpan.FromMinutes(3),
        };

    private readonly TestFolder _folder = new();

    private CampaignFolder Folder => new(_folder.Path, IsResumed: false);

    public void Dispose() => _folder.Dispose();

    [TestCase(true, false, 1, 1)]
    [TestCase(true, true, 1, 2)]
    [TestCase(false, false, 0, 1)]
    [TestCase(false, true, 0, 1)]
    public async Task Only_an_undecided_early_comparison_is_repeated(bool isEarly, bool isUnknown, int early, int total)
    {
        var count = 0;
        await using var output = new StringWriter();
        await using var twins = new CampaignTwins(Request, output) { RunsEarly = isEarly, Compare = CompareAsync };

        await twins.BeginAsync(Folder, CancellationToken.None);
        var before = count;
        await twins.FinishAsync(Done, Folder, CancellationToken.None);

        Assert.That((before, count), Is.EqualTo((early, total)));
        Assert.That(TwinReport.Read(_folder.Path)?.Notes, Is.EqualTo([$"attempt {total}"]));
        Assert.That(output.ToString(), Does.Contain($"attempt {total}").And.Not.Contain($"attempt {total - 1}"));

        async Task<TwinReport> CompareAsync(TwinRequest request, string folder, TextWriter log, CancellationToken stop)
        {
            var report = request.BeginReport() with
            {
                Protocols = [new("redis", 9, 1, 2, [])],
                Doubts = isUnknown ? ["busy"] : [],
                Notes = [$"attempt {++count}"],
            };
            report.Write(folder);
            await log.WriteLineAsync(report.Notes[0].AsMemory(), stop);
            return report;
        }
    }

    [Test]
    public async Task A_campaign_that_fails_ends_its_comparison_and_leaves_it_unknown()
    {
        var twins = new CampaignTwins(Request, TextWriter.Null)
        {
            RunsEarly = true,
            Compare = (_, _, _, stop) => new TaskCompletionSource<TwinReport>().Task.WaitAsync(stop),
        };
        var load = twins.BeginAsync(Folder, CancellationToken.None);

        await twins.DisposeAsync();

        Assert.That(load.IsCompleted, Is.True);
        Assert.That(TwinReport.Read(_folder.Path)?.Verdict, Is.EqualTo(Verdict.Unknown));
    }

    [TestCase(true, 13, 0)]
    [TestCase(false, 10, 3)]
    public async Task The_comparison_extends_the_budget_or_follows_it(bool isEarly, int budget, int afterwards)
    {
        await using var twins = new CampaignTwins(Request, TextWriter.Null) { RunsEarly = isEarly };

        Assert.That(twins.Extend(TimeSpan.FromMinutes(10)).TotalMinutes, Is.EqualTo(budget));
        Assert.That(twins.Afterwards.TotalMinutes, Is.EqualTo(afterwards));
        Assert.That(twins.Extend(Timeout.InfiniteTimeSpan), Is.EqualTo(Timeout.InfiniteTimeSpan));
    }
}
