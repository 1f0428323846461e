using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Tests;
using Elastickv.Jepsen.Harness.Tests.Records.Campaigns;

namespace Elastickv.Jepsen.Cli.Tests.Points;

[TestFixture]
internal sealed class ChangeReportTests
{
    private const string Header = "diff --git a/a.go b/a.go\n--- a/a.go\n+++ b/a.go\n";
    private static readonly PointTable Table = PointSample.Create("a()", "++ b()", "c()", "d()");

    [TestCase("@@ -1,2 +1,3 @@\n a()\n+++ b()\n c()", ExpectedResult = "2")]
    [TestCase("@@ -3 +3 @@\n-old()\n+\tc()\r\n\\ No newline at end of file", ExpectedResult = "3")]
    [TestCase("@@ -4,2 +3,0 @@\n-gone()\n-gone()", ExpectedResult = "4")]
    [TestCase("@@ -0,0 +9 @@\n+// a comment", ExpectedResult = "")]
    public string A_diff_selects_the_statements_on_its_lines(string hunk) =>
        string.Join(' ', Parse(Header + hunk).FindPoints(Table).Select(point => point.Site.Line));

    [Test]
    public void A_build_from_other_source_is_refused() => Assert.That(
        () => Parse($"{Header}@@ -1 +1 @@\n-a()\n+new()").FindPoints(Table), Throws.TypeOf<BadInputException>());

    [Test]
    public void A_file_that_is_no_diff_is_refused() =>
        Assert.That(() => Parse("package main"), Throws.TypeOf<BadInputException>());

    [Test]
    public void Changed_source_without_points_is_listed() => Assert.That(
        Parse(string.Concat(((string[])["tool.go", "a_test.go", "README.md"])
            .Select(file => $"+++ b/{file}\n@@ -0,0 +1 @@\n+x\n"))).FindOtherFiles(Table),
        Is.EqualTo(["tool.go"]));

    [TestCase("", null, ExpectedResult = false)]
    [TestCase("01", null, ExpectedResult = false)]
    [TestCase("00", null, ExpectedResult = true)]
    [TestCase("00", "change", ExpectedResult = false)]
    public bool A_campaign_is_unknown_if_no_changed_statement_was_executed(string executed, string? waiver)
    {
        var campaign = new Campaign("c", IsComplete: false, []) { Waivers = new Waivers([waiver ?? ""]) };
        var result = new CampaignResult(campaign, []) { Stages = [new PointsResult(Report(executed))] };

        return CampaignPolicy.Objections(result).Except(CampaignPolicy.Objections(result with { Stages = [] }))
            .Any(objection => objection.Verdict == Verdict.Unknown);
    }

    [Test]
    public void A_statement_counts_if_any_shard_executed_it_and_neighbours_are_one_range() => Assert.That(
        PointReport.Merge([Report("10000"), null, Report("00010")])!.Change!.ListMissedRanges()
            .Select(range => (range.Point.Line, range.LastLine)),
        Is.EqualTo([(2, 3), (5, 5)]));

    [Test]
    public void Missed_error_returns_come_first_also_from_within_a_range() => Assert.That(
        Report("0e01e1").Change!.ListMissedRanges().Select(one => (one.Point.Line, one.LastLine, one.HandlesError)),
        Is.EqualTo([(2, 2, true), (5, 5, true), (1, 3, false)]));

    [TestCase("01", ExpectedResult = false)]
    [TestCase("00", ExpectedResult = true)]
    public bool A_shard_without_runs_need_not_execute_the_change_but_counts_in_the_merge(string executed)
    {
        var answers = Report(executed) with { LacksRuns = true };

        Assert.That(answers.FindObjection([]), Is.Null);
        return PointReport.Merge([answers, Report("00")])!.FindObjection([]) is not null;
    }

    [Test]
    public void A_merged_profile_has_what_any_shard_executed()
    {
        using TestFolder first = new(), second = new(), merged = new();
        PointProfile.Of(Table, new([true, false, false, false])).Write(first.Path);
        PointProfile.Of(Table, new([false, false, true, false])).Write(second.Path);

        PointProfile.Merge([first.Path, merged.Path, second.Path])!.Write(merged.Path);

        Assert.That(File.ReadAllLines(merged.At("points.cover")), Is.EqualTo(
        [
            "mode: set", "./a.go:1.1,1.9 1 1", "./a.go:2.1,2.9 1 0", "./a.go:3.1,3.9 1 1", "./a.go:4.1,4.9 1 0",
        ]));
    }

    [Test]
    public void A_line_is_listed_once_and_missing_delays_are_reported()
    {
        var line = Report("010").Change!.Statements.Select(one => one with { Point = one.Point with { Line = 1 } });

        var lines = new ChangeReport([.. line], []).ListLines().ToList();

        Assert.That(lines, Has.One.StartsWith("not executed: a.go:1").And.One.StartsWith("no node slept"));
    }

    [Test]
    public void A_failure_names_the_changed_functions_of_its_own_run_also_after_a_merge()
    {
        using var folder = new TestFolder();
        var run = CampaignSample.Run("dense");
        PointReport.Merge([Ran("store/other", "a.go:g"), Ran("store/dense", "a.go:f")])!.Write(folder.Path);
        var result = new CampaignResult(new("c", false, [run]), [CampaignSample.Outcome(run, Verdict.Invalid)])
        {
            Stages = [new PointsResult(PointReport.Read(folder.Path)!)],
        };

        Assert.That(CampaignConclusion.Of(result, "."), Does.Contain("   changed code that ran: a.go:f\n"));

        static PointReport Ran(string label, string function) => new()
        {
            Change = new([], []) { FunctionsByRun = [KeyValuePair.Create(label, ImmutableArray.Create(function))] },
        };
    }

    [Test]
    public async Task A_changed_function_counts_for_one_test_only_but_stays_executed()
    {
        using var folder = new TestFolder();
        await File.WriteAllBytesAsync(folder.At("points"), PointProtocol.CreateFile(Table));
        var node = new NodePoints(Table, new LocalPointFile(folder.At("points")));
        await node.SetAsync(Table.Points[..2], Gate.Executed, default);

        Assert.That(await ChangedCode.TakeAsync([node], [2], default), Is.Empty);
        Assert.That(await ChangedCode.TakeAsync([node, null], [1, 2], default), Is.EqualTo(["a.go:f"]));
        Assert.That(await ChangedCode.TakeAsync([node], [1, 2], default), Is.Empty);
        Assert.That((await node.ReadExecutedAsync(default))[1], Is.True);
    }

    [Test]
    public void A_file_name_stays_text_in_an_annotation() => Assert.That(
        Annotations.Format(Report("0", "a,b::c%\n.go").Change!).Single(),
        Does.StartWith("::warning file=a%2Cb%3A%3Ac%25 .go,line=1,endLine=1,"));

    [Test]
    public async Task Only_a_pull_request_takes_a_diff() =>
        (await CommandLineRun.OfAsync("campaign", "soak", "--driver", "process", "--diff", "main"))
            .IsBadInput("--diff is for");

    private static SourceChange Parse(string diff) => new(diff.Split('\n'));

    /// <param name="executed">For each line, 1 if it was executed, 0 if not, and e for a missed error return.</param>
    private static PointReport Report(string executed, string file = "a.go") => new()
    {
        Change = new ChangeReport(
            [
                .. executed.Select((mark, index) => new ChangedStatement(
                    new($"{index}", file, index + 1), index + 1, HandlesError: mark == 'e', mark == '1', Sleeps: 0)),
            ],
            []),
    };
}
