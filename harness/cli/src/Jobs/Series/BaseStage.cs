using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Cli.Terminal;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Reruns plans with violations on the base and candidate builds. This includes known issues, which may have got worse,
/// but a pull request leaves those to <see cref="ReturnedBugsStage"/>.
/// </summary>
internal sealed class BaseStage(CampaignOrder order, BaseBuild against, ImmutableArray<Fault> faults) : ICampaignStage
{
    public string Name => "repeats on the base";

    public bool IsSkippedAfterFailure => true;

    public TimeSpan Reserve => SortingTime.FindFixedPart(order);

    public bool MayStartBeside(ICampaignStage earlier) => RunsStage.LeavesRoom(earlier);

    /// <summary>Compares the builds, reusing conclusive comparisons when resuming.</summary>
    public async Task RunAsync(StageContext context)
    {
        var (result, output, signals) = (context.Runs, context.Output, context.Signals);
        var done = context.Journal.Decide().Outcomes
            .Where(run => run.Comparison is { Verdict: not Verdict.Unknown }).ToList();
        context.HasFailed |= done.Exists(run => run.Comparison!.Verdict == Verdict.Invalid);
        if (against.Node.Node == order.Subjects[0].Node.Node)
        {
            try
            {
                await KeepAsBaseAsync(result, signals.Abandon);
            }
            catch (Exception e) when (e is EngineException or ClusterException or IOException)
            {
                output.WriteLine(ErrorLine.Of($"The results were not kept as a base: {e.Message}"));
            }
        }

        await BaseSurvey.RunAsync(against, faults, context);
        var shown = SelectAttempts(result)
            .RemoveAll(one => order.Kind.IsAboutChange && !NeedsBase(one.Attempt, result));

        // A run whose folder is gone cannot be compared, and keeps its own verdict.
        var open = shown.RemoveAll(one => !Directory.Exists(one.Attempt.Entry.Folder)
            || done.Exists(run => run.Entry == one.Attempt.Entry));
        if (open.IsEmpty)
            return;

        var group = new ComparisonGroup(shown.Length * (order.RunShard ?? order.Shard).Count);
        var limited = against with { Budget = context.Fit(against.Budget) };
        using var comparer = new BuildComparer(limited, faults, context.Queue, context.Details, context.Stop)
        {
            Jobs = order.Jobs,
        };
        context.Details.WriteLine();
        var plans = open.Select(one => Begin(group, one.Id, one.Attempt)).ToList();
        await foreach (var (plan, comparison) in comparer.CompareAsync(group, plans))
        {
            var attempt = open.First(one => one.Attempt.Entry.Folder == plan.First.Folder.Root).Attempt;
            context.Journal.Add(new JournalRecord.Compared(attempt.Run.Id, plan.First.Folder.Label, comparison));
            context.HasFailed |= comparison.Verdict == Verdict.Invalid;
            var writer = comparison.Verdict == Verdict.Valid ? context.Details : output;
            await writer.WriteLineAsync(PrintableText.Of($"{plan.Id}: {comparison.Reason}"));
            var news = comparison.Causes.RemoveAll(cause => cause is { Known: not null, Verdict: Verdict.Valid });
            foreach (var line in SeriesText.List(comparison with { Causes = news }))
                await writer.WriteLineAsync(line);
        }
    }

    /// <summary>
    /// Selects the invalid runs to compare with the base build, with their names. Includes a first attempt if it showed
    /// a failure that its retry did not.
    /// </summary>
    public static ImmutableArray<(string Id, CampaignOutcome Attempt)> SelectAttempts(CampaignResult result) =>
    [
        .. from final in result.Final
           from attempt in result.Outcomes
           where attempt.Run.Id == final.Run.Id && attempt.Judgement?.Verdict == Verdict.Invalid
           where attempt.Entry == final.Entry
               || ListCauses(attempt).Except(ListCauses(final), StringComparer.Ordinal).Any()
           select (result.NameAttempt(attempt), attempt),
    ];

    /// <summary>Checks whether a run must be compared with the base build before the campaign can pass.</summary>
    public static bool NeedsBase(CampaignOutcome attempt, CampaignResult result) => attempt.Verdict == Verdict.Invalid
        || (attempt.Outcome.LastingDoubt is null && result.Undecided.Any(run => run.Entry == attempt.Entry));

    private static IEnumerable<string> ListCauses(CampaignOutcome attempt) =>
        (attempt.Judgement?.Causes ?? []).Select(cause => CauseIdentity.Of(cause).Key);

    private PlanComparison Begin(ComparisonGroup group, string id, CampaignOutcome outcome)
    {
        var first = new JudgedRun(new RunFolder(outcome.Entry.Folder!), outcome.Judgement!);
        var runs = group.Begin(RunSample.Of(first, outcome.Policy), outcome.Entry.Seconds);
        runs.IsTestedElsewhere = id != outcome.Run.Id || outcome.IsTestedBy(first.Verdict);
        return new PlanComparison(first, runs, [order.CreateRequest(outcome.Run)], outcome.Policy, id);
    }

    /// <summary>Caches this build's results as the baseline for later pull requests.</summary>
    private async Task KeepAsBaseAsync(CampaignResult result, CancellationToken end)
    {
        var digest = await Subjects.DigestAsync(against.Node, engine: null, end);
        var stored = new BaseResults(await BuildKey.FindAsync(against, engine: null, end));
        foreach (var outcome in result.Outcomes.Where(one => one.Judgement is not null))
        {
            var request = order.CreateRequest(outcome.Run);
            var run = new JudgedRun(new RunFolder(outcome.Entry.Folder!), outcome.Judgement!);
            // The binary may have been rebuilt since.
            if (run.Folder.ReadSubject()?.Digest == digest && against.FindSharedProgram(request) is null)
                stored.Keep(request, RunSample.Of(run, outcome.Policy));
        }
    }
}
