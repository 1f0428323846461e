using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Costs;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

internal sealed class CampaignCostTests
{
    [TestCase(0.95, 1.05, Verdict.Valid, "Kept")]
    [TestCase(0.70, 0.91, Verdict.Valid, "NotTested")]
    [TestCase(0.70, 0.89, Verdict.Invalid, "Broken")]
    public void Only_an_exceeded_budget_fails_a_campaign(double low, double high, Verdict verdict, string promise)
    {
        var result = Finish(Measured(low, high));

        Assert.That(result.Verdict, Is.EqualTo(verdict));
        Assert.That(CampaignSummary.Of(result), Does.Contain("write-throughput"));
        Assert.That(
            PromiseRow.ListAll(result).Single(row => row.Promise == CostPromises.Overhead).Status.ToString(),
            Is.EqualTo(promise));
    }

    [Test]
    public void An_interval_that_includes_the_budget_is_called_noisy() =>
        Assert.That(Measured(0.5, 1.5).Describe(), Does.StartWith("too noisy to judge").And.EndWith("(0.50-1.50)"));

    [Test]
    public void One_noisy_measure_does_not_hide_those_that_were_decided()
    {
        var kept = Measured(0.95, 1.05);
        var cost = kept with { Ratios = kept.Ratios.Add(Measured(0.5, 1.5).Ratios[0] with { Name = "write-p99" }) };

        Assert.That(CampaignHeadline.Of(Finish(cost)), Does.Contain("cost too noisy in 1 of 2 measures"));
        Assert.That(cost.Describe(), Does.Contain("budgets of write-throughput; too noisy to judge: write-p99"));
    }

    [TestCase(false, Verdict.Valid)]
    [TestCase(true, Verdict.Unknown)]
    public void A_measurement_that_failed_is_shown_and_counts_if_the_candidate_is_suspect(bool suspect, Verdict verdict)
    {
        var result = Finish(Measured(1, 1) with { Ratios = [], Failure = "no leader", Suspect = suspect });

        Assert.That(result.Verdict, Is.EqualTo(verdict));
        Assert.That(CampaignHeadline.Of(result), Does.Contain("not measured"));
    }

    [TestCase(0.8, ExpectedResult = "0.90 (0.80-1.00)")]
    [TestCase(0.898, ExpectedResult = "0.949 (0.898-1.000)")]
    [TestCase(0.8998, ExpectedResult = "0.9499 (0.8998-1.0000)")]
    public string Rounding_never_hides_that_an_interval_includes_the_budget(double low) =>
        Measured(low, 1).Ratios[0].FormatRatio();

    [Test]
    public async Task The_archive_returns_the_newest_reports_in_order()
    {
        using var folder = new TestFolder();
        var archive = new SqliteArchive(folder.At("archive.db"));
        foreach (var day in (int[])[3, 1, 2])
        {
            var report = Measured(day, 9) with { Started = DateTimeOffset.UnixEpoch.AddDays(day) };
            await CostTable.AddAsync(archive, report, default);
        }

        var reports = await CostTable.ReadAsync(archive, 2, default);

        Assert.That(reports.Select(report => report.Ratios[0].Low), Is.EqualTo([2.0, 3.0]));
    }

    private static CostReport Measured(double low, double high) => new(CostReport.Clear, "encrypted", default)
    {
        Ratios = [new("write-throughput", "ops/s", 2, low + high, low, high) { HigherIsBetter = true, Limit = 0.9 }],
    };

    private static CampaignResult Finish(CostReport cost)
    {
        using var folder = new TestFolder();
        cost.Write(folder.Path);
        var run = CampaignSample.Run("random");
        var campaign = new Campaign("gate", IsComplete: false, [run]);
        return new CampaignResult(campaign, [CampaignSample.Outcome(run, Verdict.Valid)])
            .WithStagesOf(folder.Path);
    }
}
