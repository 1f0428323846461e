using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>
/// What a nightly's new causes did on both builds. It holds no conclusions, so that a merge sorts each cause by
/// the evidence of all shards.
/// </summary>
/// <param name="Build">What reports call the last good build: its commit, if that is known.</param>
internal sealed record LastGoodResult(string Build, ImmutableArray<Retrial> Trials) : IStageResult
{
    /// <summary>The causes that only the repeats showed, and that do not pass. Each has its run.</summary>
    public ImmutableArray<Retrial> LaterFailures { get; init; } = [];

    /// <summary>The folder of the campaign or merge.</summary>
    [JsonIgnore]
    public string Folder { get; init; } = "";

    /// <summary>Gives each run with new causes the verdict that they have for the campaign.</summary>
    public static ImmutableArray<CampaignOutcome> Weigh(
        IEnumerable<IStageResult> stages, ImmutableArray<CampaignOutcome> runs)
    {
        if (stages.OfType<LastGoodResult>().FirstOrDefault()?.Sort(runs) is not { } sorted)
            return runs;
        return [.. runs.Select(run => run with { Sorted = WeighRun(run, run.Outcome) })];

        Verdict? WeighRun(CampaignOutcome run, RunOutcome outcome) =>
            outcome.NewCauses.IsEmpty || !outcome.NewCauses.All(CauseSorting.IsNew)
            || (!run.AcceptsKnown && !outcome.KnownCauses.IsEmpty)
                ? null
                : outcome.NewCauses.Max(cause => sorted[CauseSorting.Name(cause)].Verdict);
    }

    /// <summary>Sorts the new causes of these runs. The keys are from <see cref="CauseSorting.Name"/>.</summary>
    public Dictionary<string, SortedCause> Sort(IEnumerable<CampaignOutcome> runs) => (
        from same in CauseSorting.ListNew(runs)
        let trials = Trials.RemoveAll(trial => trial.Cause != same.Key)
        let found = CauseSorting.Sort([.. same.Select(one => one.Cause)], [.. trials.Select(trial => trial.Result)])
        select (same.Key, new SortedCause(found.Ruling, found.Severity, Build, trials)))
        .ToDictionary(StringComparer.Ordinal);

    public StageReport Describe(CampaignResult result)
    {
        var causes =
            from one in Sort(result.Outcomes)
            let verdict = one.Value.Verdict == Verdict.Valid ? (Verdict?)null : one.Value.Verdict
            select new StageCheck(one.Key, verdict, $"{one.Value.Label}: {one.Key}") { Details = one.Value.Notes };
        List<StageCheck> others =
        [
            .. LaterFailures.Select(one => new StageCheck(
                one.Cause,
                one.Result.IsGrave || CauseGravity.Of(one.Result.Signature) == Severity.Grave
                    ? Verdict.Invalid
                    : one.Result.Verdict,
                $"a repeat showed {one.Cause}, in {one.Result.Run}")),
            .. ListDoubts(result),
        ];
        return new("new causes", [.. causes, .. others])
        {
            Clause = LaterFailures.IsEmpty ? null : "a repeat showed another failure",
            Harm = LaterFailures.IsEmpty ? null : others[0].Message,
            Problems = others.Select(check => ReportItem.Problem(check.Verdict!.Value, check.Message)),
            Fields = [("last-good", Build)],
        };
    }

    public IStageResult CopyFiles(string folder) => this with { Folder = folder };

    /// <summary>
    /// Lists what leaves runs unknown although their causes pass. As with listed bugs, the checks that those causes
    /// have prevented count if most runs are cut short.
    /// </summary>
    public static IEnumerable<StageCheck> ListDoubts(CampaignResult result)
    {
        var cutShort = result.Final.Count(run => run.Outcome.IsCutShort || (run.Sorted == Verdict.Valid
            && run.Policy.Decide(run.Judgement, ComparisonResult.NoWorseButUntested).Verdict == Verdict.Unknown));
        var comparison =
            cutShort * 2 > result.Final.Length ? ComparisonResult.NoWorseButUntested : ComparisonResult.NoWorse;
        return
            from run in result.Final
            where run.Sorted == Verdict.Valid
            let rest = run.Policy.Decide(run.Judgement, comparison)
            where rest is { Verdict: Verdict.Unknown, Reason: not OutcomeReason.NotTested }
            select new StageCheck(run.Run.Id, Verdict.Unknown, ShortText.Of(
                $"{run.Run.Id}: {UnknownReason.FindAll(rest).FirstOrDefault()?.Text ?? "a check had no result"}"));
    }
}
