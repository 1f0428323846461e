using System.Text;
using System.Xml.Linq;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Twins;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns.Journals;

namespace Elastickv.Jepsen.Harness.Tests.Records.Twins;

internal sealed class TwinItemsTests
{
    private const string OldError = """{"error":"ERR old"}""", NewError = """{"error":"ERR new"}""";

    private static readonly TwinDifference Set = new("redis: SET differs", ["SET k v"], "SET", "1", "2")
    {
        Severity = Severity.WrongAnswer,
        Wrong = "the model rejects it",
        Approval = "00000000000a changed redis SET: 1 -> 2; example: redis: SET k v",
    };

    private static readonly TwinDifference Get = new("redis: GET differs", ["SET k v", "GET k"], "GET", "3", "4")
    {
        Severity = Severity.WrongAnswer,
        Wrong = "the model rejects it",
        Approval = "00000000000b changed redis GET: 3 -> 4; example: redis: GET k",
    };

    [Test]
    public void Every_report_shows_a_stored_life_once_and_in_one_order([Values(".", LivesResult.Name)] string stage)
    {
        using var folder = new TestFolder();
        var home = Directory.CreateDirectory(folder.At(stage)).FullName;
        LifeSample.Create(hasBase: false).WriteReproductions(home).Write(home);
        var run = CampaignSample.Run("random");
        var result = new CampaignResult(new("pull-request", false, [run]), [CampaignSample.Outcome(run, Verdict.Valid)])
            .WithStagesOf(folder.Path);
        using var junit = new MemoryStream();
        JUnitReport.Write(result, junit);
        junit.Position = 0;
        string[] reports =
        [
            CampaignConclusion.Of(result, "."), CampaignSummary.Of(result), MarkdownSummary.Of(result),
            CampaignPage.Format(result), XElement.Load(junit).Descendants("failure").Single().Value,
            File.ReadAllText(Path.Combine(home, TwinReport.TextFileName), Encoding.UTF8),
        ];

        Assert.That(reports, Has.All.Match("(?s)does not serve.*restart n2.*expected.*n2 accepts writes.*actual.*n2 "
            + "refuses.*writer is not registered.*log of n2.*evidence-1.*elastickv-jepsen repro .*twins-repro-"));
        Assert.That(reports.Select(text => text.Split("writer is not registered").Length - 1), Is.All.EqualTo(1));
        Assert.That(reports, Has.None.Match(@"(base|clear)\W+none"));
        Assert.That(reports[2..4], Has.None.Contains("<script"));
    }

    [TestCase("cleartext", ExpectedResult = "run life reply")]
    [TestCase("stale-read", ExpectedResult = "life reply run")]
    public string Every_report_puts_exposed_data_before_an_outage_and_that_before_a_reply(string mechanism)
    {
        using var folder = new TestFolder();
        var stall = LifeSample.Create(hasBase: true).Differences[0] with { Violation = LifeViolations.NotServing };
        Report(Set, stall).Write(folder.Path);
        var run = CampaignSample.Run("random");
        var outcome = CampaignSample.Outcome(run, Verdict.Invalid) with
        {
            Judgement = CampaignSample.Judgement(Verdict.Invalid, "seen in the run", mechanism),
        };
        var result = new CampaignResult(new("pull-request", false, [run]), [outcome])
            .WithStagesOf(folder.Path);
        using var junit = new MemoryStream();
        JUnitReport.Write(result, junit);
        string[] reports =
            [MarkdownSummary.Of(result), CampaignPage.Format(result), Encoding.UTF8.GetString(junit.ToArray())];

        var failures = new[] { ("run", "seen in the run"), ("life", "writer is not registered"), ("reply", "SET k v") };
        return reports
            .Select(text => failures.OrderBy(one => text.IndexOf(one.Item2, StringComparison.Ordinal)))
            .Select(sorted => string.Join(' ', sorted.Select(one => one.Item1)))
            .Distinct(StringComparer.Ordinal).Single();
    }

    [TestCase(true, ExpectedResult = "base, candidate: 3. kill and restart n2, first difference")]
    [TestCase(false, ExpectedResult = "candidate: 4. rotate the storage key, first violation")]
    public string A_stored_life_is_drawn_with_one_marked_step(bool hasBase)
    {
        using var folder = new TestFolder();
        LifeSample.Create(hasBase).Write(folder.Path);

        var diagram = new TwinItems(TwinReport.Read(folder.Path)!).List().Single().Diagram!;

        var marked = diagram.Rows.Single(row => row.Mark is not null);
        return $"{string.Join(", ", diagram.Builds)}: {marked.Step}, {marked.Mark}";
    }

    [Test]
    public void A_difference_without_frames_is_stored_without_them()
    {
        using var folder = new TestFolder();
        Report(Set).Write(folder.Path);

        Assert.That(
            File.ReadAllText(folder.At(TwinReport.FileName)), Does.Not.Contain("frames").And.Not.Contain("folder"));
    }

    [Test]
    public void A_reply_after_a_wrong_command_is_a_symptom_that_keeps_its_approval()
    {
        var bug = new TwinItems(Report(Set, Get)).List().Single();

        Assert.That(bug.Symptoms.Select(one => one.Text), Is.EqualTo([Get.Cause]));
        Assert.That(bug.ListRemedies().Single().Lines, Is.EqualTo([Set.Approval, Get.Approval]));
    }

    [Test]
    public void Each_failure_of_a_pull_request_says_whether_it_can_be_approved()
    {
        using var folder = new TestFolder();
        var old = Get with { Cause = "s3: GET differs", Wrong = null, Approval = "27e156ee46e4 s3: GET differs" };
        Report(Set, Get with { Approval = null }, old).Write(folder.Path);
        var run = CampaignSample.Run("random");
        var outcome = CampaignSample.Outcome(run, Verdict.Invalid);
        var result = new CampaignResult(new("pull-request", false, [run]), [outcome]).WithStagesOf(folder.Path);

        string[] reports = [CampaignPage.Format(result), MarkdownSummary.Of(result)];

        Assert.That(reports.Select(text => text.Split(ReportItem.NoApproval).Length - 1), Is.All.EqualTo(2));
        Assert.That(reports, Has.All.Contains("it can be approved, once the"));
        Assert.That(reports, Has.All.Contains("compare again first"));
    }

    [Test]
    public void Failures_of_another_kind_are_never_hidden_as_symptoms()
    {
        TwinReport[] reports =
        [
            Report(Set, Get with { Approval = null }),
            Report(Set, Get with { Returns = "U-1" }),
            Report(Set, Get with { Cause = "s3: GET differs" }),
            Report(Set, Get with { Requests = ["GET k"] }),
            Report(Set with { IsApproved = true }, Get),
            Report(Set with { Baseline = OldError, Candidate = NewError }, Get),
            Report(Set, Get with { Baseline = OldError, Candidate = NewError, Like = Set.Cause }),
            Report(Set with { IsOfLife = true }, Get with { IsOfLife = true, Approval = null }),
        ];

        Assert.That(reports.Select(report => report.ListBugs().Count), Is.All.EqualTo(2));
    }

    [Test]
    public void A_merge_copies_reproductions_but_follows_no_link()
    {
        using var folder = new TestFolder();
        var (shard, merged) = (Directory.CreateDirectory(folder.At("a")), Directory.CreateDirectory(folder.At("b")));
        File.WriteAllText(folder.At("a/twins-repro-1.txt"), "SET k v");
        File.CreateSymbolicLink(folder.At("a/twins-repro-2.txt"), folder.At("a/twins-repro-1.txt"));
        var linked = Get with { ReproductionFile = "twins-repro-2.txt" };
        Report(Set with { ReproductionFile = "/ci/twins-repro-1.txt" }, linked).Write(shard.FullName);

        var copied = (AnswersResult)new AnswersResult(TwinReport.Read(shard.FullName)!).CopyFiles(merged.FullName);

        Assert.That(merged.GetFiles().Select(file => file.Name), Is.EquivalentTo(["twins-repro-1.txt", "twins.json"]));
        Assert.That(new TwinItems(copied.Twins).List()[0].Command, Does.EndWith(folder.At("b/twins-repro-1.txt")));
    }

    [TestCase("[\"1\",\"-Inf\"]", "[\"1\",\"0\"]", ExpectedResult = "-Inf|0")]
    [TestCase("epoch 10 of n1", "epoch 11 of n1", ExpectedResult = "10|11")]
    [TestCase("NOTLEADER no", "no", ExpectedResult = "NOTLEADER |")]
    [TestCase("a a", "a a a", ExpectedResult = "| a")]
    public string The_changed_words_of_two_replies_are_found(string old, string now)
    {
        var contrast = new Contrast(old, now) { Sources = ("base", "candidate") };
        return $"{old[contrast.FindChange(old)]}|{now[contrast.FindChange(now)]}";
    }

    [Test]
    public void A_long_failure_fits_a_screen_with_the_last_line_of_each_log()
    {
        var item = ReportItem.Problem(Verdict.Invalid, "it stops") with
        {
            Steps = [.. Enumerable.Range(0, 50).Select(at => $"step {at}")],
            Evidence = ["SET: timeout", .. Enumerable.Range(0, 40).Select(at => $"log of n{at / 20}: line {at}")],
        };

        Assert.That(
            item.ListDetails().Select(line => line.Trim()).ToList(),
            Has.Count.AtMost(20).And.SupersetOf(
                (string[])["step 0", "step 49", "SET: timeout", "log of n0: line 19", "log of n1: line 39"]));
    }

    private static TwinReport Report(params TwinDifference[] differences) =>
        new("base", "candidate", 1) { Differences = [.. differences] };
}
