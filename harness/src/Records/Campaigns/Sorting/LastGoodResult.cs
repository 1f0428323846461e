using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Records.Campaigns.Reports;
using Elastickv.Jepsen.Harness.Records.Campaigns.Stages;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;

/// <summary>
/// <c>last-good.json</c>: what a nightly's new causes did on both builds. It holds no conclusions, so that a merge
/// sorts each cause by the evidence of all shards.
/// </summary>
/// <param name="Build">What reports call the last good build: its commit, if that is known.</param>
internal sealed record LastGoodResult(string Build, ImmutableArray<Retrial> Trials) : IStageResult
{
    private const string FileName = "last-good.json";

    private static readonly JsonSerializerOptions Json =
        new(CampaignVerdictFile.Options) { RespectNullableAnnotations = true };

    /// <summary>The causes that only the repeats showed, and that fail. Each has its run.</summary>
    public ImmutableArray<Retrial> LaterFailures { get; init; } = [];

    /// <summary>The folder of the campaign or merge.</summary>
    [JsonIgnore]
    public string Folder { get; init; } = "";

    /// <exception cref="StoreException">The file is damaged.</exception>
    public static LastGoodResult? Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(path)
                ? StoredJson.Parse<LastGoodResult>(File.ReadAllBytes(path), Json) with { Folder = folder }
                : null;
        }
        catch (JsonException failure)
        {
            throw new StoreException($"{path} is damaged: run that shard again.", failure);
        }
    }

    public static void Delete(string folder) => File.Delete(Path.Combine(folder, FileName));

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

    public void Write(string folder) => AtomicFile.Write(
        Path.Combine(folder, FileName), file => JsonSerializer.Serialize(file, this, CampaignVerdictFile.Options));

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
                one.Cause, Verdict.Invalid, $"a repeat showed {one.Cause}, in {one.Result.Run}")),
            .. ListDoubts(result),
        ];
        return new("new causes", [.. causes, .. others])
        {
            Clause = LaterFailures.IsEmpty ? null : "a repeat showed another failure",
            Problems = others.Select(check => ReportItem.Problem(check.Verdict!.Value, check.Message)),
            Fields = [("last-good", Build)],
        };
    }

    public IStageResult Merge(IStageResult later) => this with
    {
        Trials = [.. Trials.Union(((LastGoodResult)later).Trials)],
        LaterFailures = [.. LaterFailures.Union(((LastGoodResult)later).LaterFailures)],
    };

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
