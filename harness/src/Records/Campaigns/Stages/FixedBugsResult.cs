using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

internal sealed record FixedBugsResult(ImmutableArray<FixedBug> Sent) : IStageResult
{
    public StageReport Describe(CampaignResult result)
    {
        var bugs = FixedBugs.List(Sent, result);
        var (failed, untested) = (bugs.FindAll(bug => bug.Fails), bugs.FindAll(bug => bug.Verdict is null));
        var rest = untested.Count == 0 ? "" : $"; {Name("not tested", untested)}";
        return new("fixed bugs", [.. bugs.Select(Check)])
        {
            Clause = failed.FindAll(bug => bug.Verdict == failed[0].Verdict) switch
            {
                [] => null,
                [var only] => only.Title,
                [{ Verdict: Verdict.Invalid }, ..] worst => Name("fixed bugs are back", worst),
                var worst => Name("tests of fixed bugs have no result", worst),
            },
            Summary = bugs.Count == 0 || failed.Count > 0
                ? null
                : $"Fixed bugs: {bugs.Count - untested.Count} tested, and none is back{rest}.",
            Problems = failed.Select(bug => bug.DescribeProblem() with { Urgency = Rank(bug) }),
            Sections = [new("fixed", "Fixed bugs", [.. bugs.Where(bug => !bug.Fails).Select(DescribeOther)])],
            Fields = [("fixed-bugs", bugs.Count == 0 ? null : bugs)],
        };
    }

    public IStageResult Merge(IStageResult later)
    {
        var all = ((FixedBugsResult)later).Sent.Concat(Sent).OrderBy(bug => bug.Verdict != Verdict.Invalid);
        return new FixedBugsResult([.. all.DistinctBy(bug => bug.Id, StringComparer.Ordinal)]);
    }

    /// <summary>The harm of a user's own fixed bug is not stored, and is taken for the worst.</summary>
    private static Urgency Rank(FixedBug bug) => CauseProof.Rank(
        KnownIssueFile.ShippedIssues.FirstOrDefault(issue => issue.Id == bug.Id)?.MainHarm ?? Harm.LosesData);

    private static string? Name(string title, List<FixedBug> bugs) =>
        CampaignHeadline.List(title, bugs.ConvertAll(bug => bug.Id));

    private static StageCheck Check(FixedBug bug) =>
        new(bug.Id, bug.Verdict, bug.Verdict is null ? bug.Reason : bug.Title) { Details = bug.ListLines() };

    private static ReportItem DescribeOther(FixedBug bug) =>
        new(bug.Title, bug.Reason, bug.Verdict is null ? Tone.Plain : Tone.Good);
}
