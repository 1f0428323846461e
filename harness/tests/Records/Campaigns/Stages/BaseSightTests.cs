using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Stages;

internal sealed class BaseSightTests
{
    private const string Rows = BlindChecks.StoreRows;

    private static readonly CampaignRun Run = CampaignSample.Run("random");
    private static readonly BaseSight Seeing = new([], [Rows]), Blind = new([Rows], []);

    public static RunVerdict CreateBlind(string check, params InventoryLine[] lines)
    {
        var valid = CampaignSample.Judgement(Verdict.Valid);
        var off = new Untested(UntestedReason.UnknownFormat, check, "its rows are new") { Lines = [.. lines] };
        return valid with { Results = valid.Results.SetItem(0, valid.Results[0] with { NotTested = [off] }) };
    }

    [TestCase("seeing", false, "", ExpectedResult = Verdict.Unknown)]
    [TestCase("unasked", false, "", ExpectedResult = Verdict.Unknown)]
    [TestCase("blind elsewhere", false, "", ExpectedResult = Verdict.Unknown)]
    [TestCase("seeing", false, Rows, ExpectedResult = Verdict.Valid)]
    [TestCase("blind", false, "", ExpectedResult = Verdict.Valid)]
    [TestCase("none", false, "", ExpectedResult = Verdict.Valid)]
    [TestCase("blind", true, "", ExpectedResult = Verdict.Unknown)]
    [TestCase("none", true, "", ExpectedResult = Verdict.Unknown)]
    [TestCase("seeing", true, Rows, ExpectedResult = Verdict.Valid)]
    public Verdict A_check_may_be_off_only_if_it_was_off_before(string baseBuild, bool isGate, string waived)
    {
        BaseSight? sight = baseBuild switch
        {
            "seeing" => Seeing,
            "blind" => Blind,
            "blind elsewhere" => new([BlindChecks.KnownFiles], [Rows]),
            "unasked" => BaseSight.Unasked,
            _ => null,
        };
        var journal = JournalSample.Pass(sight is null ? [] : [new JournalRecord.Surveyed(sight)]);

        return Finish(JournalSample.Decide(journal).Find<BaseSight>(), CreateBlind(Rows), isGate, waived).Verdict;
    }

    [Test]
    public void A_change_that_blinds_a_check_is_told_how_to_approve_it() => Assert.That(
        CampaignConclusion.Of(Finish(Seeing, CreateBlind(Rows)), "folder"),
        Does.Contain($"this change has blinded these checks: {Rows}").And.Contain($"--allow-skip {Rows}"));

    [Test]
    public void A_line_that_describes_the_format_is_printed_instead()
    {
        var line = new InventoryLine(Topic.Row, ["!new|"]) { Like = "!lst|meta|d|" };

        var screen = CampaignConclusion.Of(Finish(Seeing, CreateBlind(Rows, line)), "folder");

        Assert.That(screen, Does.Contain($"{line}").And.Contain("formats store/random").And.Not.Contain("allow-skip"));
    }

    [Test]
    public void A_base_that_was_not_asked_blames_no_change() => Assert.That(
        CampaignConclusion.Of(Finish(BaseSight.Unasked, CreateBlind(Rows)), "folder"),
        Does.Contain("no run of the base").And.Not.Contain("has blinded"));

    [Test]
    public void A_later_change_gets_one_line() => Assert.That(
        CampaignConclusion.Of(Finish(Blind, CreateBlind(Rows)), "folder").Split('\n'),
        Has.One.Contains(Rows).And.One.StartsWith("Not tested: "));

    private static CampaignResult Finish(BaseSight? sight, RunVerdict verdict, bool isGate = false, string waived = "")
    {
        var campaign = new Campaign("pull-request", isGate, [Run]) { Waivers = Waivers.Parse([waived]) };
        return new(campaign, [CampaignSample.Outcome(Run, Verdict.Valid) with { Judgement = verdict }])
        {
            Stages = sight is null ? [] : [sight],
        };
    }
}
