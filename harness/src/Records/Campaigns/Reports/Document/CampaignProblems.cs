using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Clusters.Processes;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Campaigns.Promises;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Reports.Document;

/// <summary>Lists a campaign's problems: failures by their harm, then warnings and inconclusive results.</summary>
internal static class CampaignProblems
{
    public const string Warning = "warning";

    public static List<ReportItem> List(CampaignResult result)
    {
        var causes = CampaignCause.Of(result).Where(cause => Counts(cause, result.Campaign)).ToList();
        var counts =
            from run in result.Final
            from worse in run.Comparison?.Causes ?? []
            where worse.Verdict == Verdict.Invalid && !causes.Exists(cause => cause.Cause.Signature == worse.Signature)
            select ReportItem.Problem(Verdict.Invalid, $"{worse}") with { Command = run.Run.Command };
        var promises = PromiseRow.ListUnmet(result).Select(row => ReportItem.Problem(
            row.IsBroken ? Verdict.Invalid : Verdict.Unknown,
            $"the required promise {row.Promise.Id} is {row.Label}: {row.Promise.Risk}"));
        ReportItem[] others =
        [
            .. CampaignCause.Of(result).Where(cause => cause.IsWarning)
                .Select(cause => DescribeWarning(cause, result)),
            .. counts,
            .. promises,
            .. result.Undecided.Select(Describe),
            .. result.Incomplete.Select(reason => ReportItem.Problem(Verdict.Unknown, reason) with
            {
                Next = new("Run the missing or unfinished shards again, and merge all of them.", null),
            }),
            .. UntestedFeatures.List(result).Select(reason => ReportItem.Problem(Verdict.Unknown, reason)),
        ];
        var bugs = Group([.. result.StageReports.SelectMany(stage => stage.Problems)], causes.Select(Describe))
            .Select(bug => NameChangedCode(bug, result.Find<PointsResult>()?.Points.Change));
        return
        [
            .. bugs.Concat(others).OrderByDescending(item => item.Tone)
                .ThenBy(item => item.Tone == Tone.Bad ? item.Urgency : default)
                .ThenByDescending(IsUndecidedFinding),
        ];
    }

    /// <summary>Counts the new causes of the runs, without those that are symptoms of another failure.</summary>
    public static int CountBugs(CampaignResult result, IEnumerable<CampaignCause> causes)
    {
        var others = result.StageReports.SelectMany(stage => stage.Problems).ToList();
        return Group(others, causes.Select(Describe)).Count - others.Count;
    }

    /// <summary>
    /// Checks whether a failure cause counts against the build: it is not an accepted known issue, a warning, or
    /// shared with the base build.
    /// </summary>
    public static bool Counts(CampaignCause cause, Campaign campaign) =>
        cause.Compared is { } compared ? compared.Verdict != Verdict.Valid
        : !cause.IsWarning && !(cause.IsKnown && campaign.AcceptsKnown);

    public static ReportItem Describe(CampaignCause cause)
    {
        var verdict = cause.Compared?.Verdict ?? cause.Sorted?.Verdict ?? cause.Quickest.Verdict;
        var (rated, proof) = (ReportItem.Problem(verdict, cause.Title), CauseProof.Describe(cause.Cause));
        return proof with
        {
            Steps = cause.Requests is { Path: var file } ? [.. File.ReadLines(file)] : proof.Steps,
            Label = rated.Label,
            Text = rated.Text,
            Tone = rated.Tone,
            Files = cause.Quickest.Entry.Folder,
            Meaning = NameShard(cause.Quickest),
            Notes =
            [
                .. cause.Sorted?.Notes ?? [],
                .. cause.Requests is { Command: var command } ? [$"requests: {command}"] : (string[])[],
            ],
            Command = cause.Quickest.Run.Command,
            Next = NextStep.Choose(cause, verdict),
        };
    }

    /// <summary>Such a finding may be a regression, so it precedes the other reasons for no result.</summary>
    private static bool IsUndecidedFinding(ReportItem item) =>
        item is { Tone: Tone.Warning, Label: not Warning, Contrast: not null };

    /// <summary>Adds the changed functions that a failure's test has executed, unless a life has named them.</summary>
    private static ReportItem NameChangedCode(ReportItem item, ChangeReport? change)
    {
        if (change is null || item is not { Tone: Tone.Bad, Command: not null }
            || item.Evidence.Any(line => line.StartsWith(ChangedCode.Label, StringComparison.Ordinal)))
            return item;
        var lines = change.FunctionsByRun.TryGetValue(RunLocator.Label(item.Files ?? ""), out var functions)
            ? ChangedCode.Format(functions)
            : ChangedCode.Format(change.ScriptedFunctions, " in this or another scripted test");
        return item with { Evidence = item.Evidence.AddRange(lines) };
    }

    private static ReportItem DescribeWarning(CampaignCause cause, CampaignResult result)
    {
        var item = Describe(cause) with { Label = Warning, Tone = Tone.Warning };
        if (cause.Sorted?.Class != CauseClass.OldBug)
            return item;
        var list = ShellWords.Join(
            [OwnCommand.Name, "known-issue", result.Find<LastGoodResult>()!.Folder, "--add-to", KnownIssueFile.Name]);
        return item with { Notes = item.Notes.Add($"list: {list}") };
    }

    /// <summary>Adds each cause to the first failure with the same wrong command, or else to the list.</summary>
    private static List<ReportItem> Group(List<ReportItem> failures, IEnumerable<ReportItem> causes)
    {
        List<ReportItem> bugs = [.. failures];
        foreach (var cause in causes)
        {
            var at = bugs.FindIndex(bug => bug.Tone >= cause.Tone
                && bug.WrongCommands.Intersect(cause.WrongCommands, StringComparer.Ordinal).Any());
            if (at < 0)
                bugs.Add(cause);
            else
                bugs[at] = bugs[at] with { Symptoms = bugs[at].Symptoms.Add(cause) };
        }

        return bugs;
    }

    private static string? NameShard(CampaignOutcome run) =>
        run.Shard is null ? null : $"Run {OutcomeText.FormatLocation(run)}.";

    private static ReportItem Describe(CampaignOutcome run) =>
        ReportItem.Problem(Verdict.Unknown, ShortText.Of(OutcomeText.Describe(run))) with
        {
            Files = run.Entry.Folder,
            Meaning = NameShard(run),
            Notes = [.. UnknownReason.FindAll(run.Outcome).Take(1).Select(reason => $"Next: {reason.Next}")],
            Next = NextStep.Choose(run),
            Command = run.Run.Command,
        };
}
