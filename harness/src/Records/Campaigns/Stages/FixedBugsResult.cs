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
        var bugs = List(result);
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
            Harm = failed.Find(bug => bug.Verdict == Verdict.Invalid || bug.IsOtherFailure)?.Title,
            Summary = bugs.Count == 0 || failed.Count > 0
                ? null
                : $"Fixed bugs: {bugs.Count - untested.Count} tested, and none is back{rest}.",
            Problems = failed.Select(bug => bug.DescribeProblem() with { Urgency = Rank(bug) }),
            Sections = [new("fixed", "Fixed bugs", [.. bugs.Where(bug => !bug.Fails).Select(DescribeOther)])],
            Fields = [("fixed-bugs", bugs.Count == 0 ? null : bugs)],
        };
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

    /// <summary>
    /// Returns one result per fixed bug, failures first. A bug seen in any run counts as a regression, even if the base
    /// build has it.
    /// </summary>
    private List<FixedBug> List(CampaignResult result)
    {
        var shown =
            from outcome in result.Outcomes
            from cause in outcome.Judgement?.Causes ?? []
            from bug in cause.Unfixed
            select new FixedBug(bug.Id, $"it showed in {outcome.Run.Id}")
            {
                Verdict = Verdict.Invalid,
                Source = bug.Source,
                Replay = outcome.Run.Command,
            };
        var all = Sent.Select(AddRuns).Concat(shown).OrderByDescending(bug => bug.Verdict);
        return [.. all.DistinctBy(bug => bug.Id, StringComparer.Ordinal)];

        FixedBug AddRuns(FixedBug bug) => result.Final.Where(run => run.Run.Name == bug.Scenario).ToList() switch
        {
            [] => bug,
            var runs when runs.Exists(run => run.Outcome is { Verdict: Verdict.Valid, Undecided.IsEmpty: true }) =>
                bug with { Verdict = Verdict.Valid, Reason = $"the scenario {bug.Scenario} passed" },
            _ => bug with { Reason = $"the scenario {bug.Scenario} did not pass all its checks" },
        };
    }
}
