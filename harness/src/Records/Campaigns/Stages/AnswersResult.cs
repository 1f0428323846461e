using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Stages;

/// <summary>The result of a campaign's differential test.</summary>
internal sealed record AnswersResult(TwinReport Twins) : IStageResult
{
    private const int MaxRequests = 3;

    public StageReport Describe(CampaignResult result)
    {
        var text = Twins.Describe();
        return new("twins", [new("same-answers", Twins.Verdict, text) { Details = Twins.ListDetails() }])
        {
            Clause = Twins is { Verdict: Verdict.Valid, Differences: [] } ? null : text,
            Summary = Twins.Verdict == Verdict.Valid ? $"Answers: {text}." : null,
            Problems = Twins.Verdict == Verdict.Unknown
                ? [ReportItem.Problem(Verdict.Unknown, text)]
                : ListFailures(result.Campaign.Tested.Subjects.FirstOrDefault()),
            Sections = TwinSections.List(Twins),
            Lists = [("Answers", [text, .. Twins.ListDetails()])],
            Fields = [("twins", Twins)],
        };
    }

    public IStageResult Merge(IStageResult later) =>
        ((AnswersResult)later).Twins.Verdict < Twins.Verdict
        && Twins is { Verdict: Verdict.Invalid } or { HasUnconfirmed: true }
            ? this
            : later;

    /// <summary>
    /// Lists the response differences that fail the test, grouped by cause and replies. Requests whose error changed
    /// identically are listed once.
    /// </summary>
    public IEnumerable<ReportItem> ListFailures(RunSubject? node) =>
        from one in Twins.Differences.Where(Twins.Fails).OrderBy(one => (one.Like is not null, one.Inside is not null))
        let isError = one.Candidate.StartsWith("{\"error\":", StringComparison.Ordinal)
        group one by (one.Baseline, one.Candidate, isError ? null : one.Cause) into same
        select Describe(same.First(), same.Sum(each => 1 + each.AlsoIn.Length) - 1, node);

    private ReportItem Describe(TwinDifference difference, int more, RunSubject? node)
    {
        string[] options = node is null ? [] : [.. ReplayCommand.Options(node with { Previous = null })];
        var back = difference.Returns is { } id ? $"{id} is back: " : "";
        var others = more == 0 ? "" : $", and {more} more with the same replies";
        return ReportItem.Problem(Verdict.Invalid, back + difference.Cause + others) with
        {
            Meaning = difference.Wrong is { } reason ? $"This is wrong, because {reason}" : null,
            Notes =
            [
                .. difference.Requests.TakeLast(difference.IsOfLife ? int.MaxValue : MaxRequests)
                    .Select(request => $"> {ShortText.Of(request)}"),
                $"{Twins.Baseline}: {difference.Baseline}",
                $"{Twins.Candidate}: {difference.Candidate}",
                .. difference.Evidence,
                .. Twins.FindRemedy(difference) is var (advice, line) ? [$"{advice}: {line}"] : (string[])[],
            ],
            Command = difference.ReproductionFile is { } file
                ? ShellWords.Join(["elastickv-jepsen", "repro", file, .. options])
                : null,
        };
    }
}
