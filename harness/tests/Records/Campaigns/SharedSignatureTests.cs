using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

/// <summary>Two known issues have one signature, and a comparison blames only the second.</summary>
internal sealed class SharedSignatureTests
{
    private const string Signature = "stale-read", Innocent = "U-1 link", Blamed = "U-2 link";

    private static readonly BuildComparison Comparison = new(
        Verdict.Invalid,
        "worse",
        [
            new(Signature, CauseStatus.New, default, default) { Known = Blamed },
            new(Signature, CauseStatus.Shared, default, default) { Known = Innocent },
        ]);

    [Test]
    public void Of_two_causes_with_one_signature_only_the_regressed_one_is_reported_as_new() =>
        Assert.That(Report(Comparison), Is.EqualTo([(Blamed, CauseStatus.New), (Innocent, CauseStatus.Shared)]));

    [Test]
    public void A_comparison_of_an_older_release_still_applies() => Assert.That(
        Report(Comparison with { Causes = [Comparison.Causes[0] with { Known = null }] }).Select(one => one.Status),
        Is.EqualTo([CauseStatus.New, CauseStatus.New]));

    [Test]
    public void The_regressed_cause_of_a_stored_run_is_ranked_first()
    {
        using var folder = new TestFolder();
        var run = new RunFolder(folder.Path);
        ComparisonFile.Write(run, Comparison);

        Assert.That(StoredOutcome.RankCauses(run, ShowBoth())[0].Known, Is.EqualTo(Blamed));
    }

    private static RunVerdict ShowBoth()
    {
        var verdict = CampaignSample.Judgement(Verdict.Invalid, "stale");
        var cause = verdict.Causes[0] with { Signature = Signature };
        return verdict with { Causes = [cause with { Known = Innocent }, cause with { Known = Blamed }] };
    }

    private static IEnumerable<(string? Known, CauseStatus Status)> Report(BuildComparison comparison)
    {
        var outcome = CampaignSample.Outcome(CampaignSample.Scenario("s"), Verdict.Invalid);
        var result = new CampaignResult(
            new Campaign("test", IsComplete: false, [outcome.Run]),
            [outcome with { Judgement = ShowBoth(), Comparison = comparison }]);
        return CampaignCause.Of(result).Select(one => (one.Cause.Known, one.Compared!.Status));
    }
}
