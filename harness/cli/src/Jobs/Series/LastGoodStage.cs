using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Checker.Verdicts.Rulings;
using Elastickv.Jepsen.Cli.Jobs.Campaigns;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Sorting;
using Elastickv.Jepsen.Harness.Records.Comparisons;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.KnownIssues;
using Elastickv.Jepsen.Harness.Records.Outcomes;
using Elastickv.Jepsen.Harness.Records.Reports;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Cli.Jobs.Series;

/// <summary>
/// Looks for a nightly's new causes on both the new and the last good build: with a cause's request file if that
/// decides, or else with repeats of its plan. <see cref="CauseSorting"/> draws the conclusions.
/// </summary>
internal sealed class LastGoodStage(CampaignOrder order, BaseBuild lastGood, ImmutableArray<Fault> faults)
    : ICampaignStage
{
    private static readonly Tally Once = new(Shown: 1, Runs: 1, Findings: 1);

    // A file's name would not tell the builds apart: both are usually called elastickv.
    private LastGoodResult _result = new(lastGood.ShortCommit ?? "the last good build", []);

    public string Name => "sorting of new causes";

    public TimeSpan Reserve => SortingTime.FindFixedPart(order);

    public bool MayStartBeside(ICampaignStage earlier) => RunsStage.LeavesRoom(earlier);

    public async Task RunAsync(StageContext context)
    {
        Record(context, _result with { Folder = context.Folder.Root });
        if (order.Against is null)
            await BaseSurvey.RunAsync(lastGood, faults, context);
        var open = SortingTime.ListQuestions(context.Runs.Outcomes);
        if (open.Count == 0 || context.Stop.IsCancellationRequested)
            return;
        context.Output.WriteLine(
            $"\nlooking for {TextLayout.Count(open.Count, "new cause")} on {PrintableText.Of(_result.Build)}");
        var budget = context.Fit(lastGood.Budget);
        var began = TimeProvider.System.GetTimestamp();
        var isSame = await IsSameBuildAsync(context.Stop);
        foreach (var (run, cause) in open.TakeWhile(_ => FindLeft() > TimeSpan.Zero))
        {
            if (isSame && run.Run.Plan.Settings.Defect is null)
                Add(context, cause, RetrialKind.SameBuild, new(cause.Signature!, CauseStatus.Shared, Once, Once));
            else if (await SendRequestsAsync(run, cause, context) is { } sent)
                Add(context, cause, RetrialKind.Requests, sent);
        }

        open.RemoveAll(one => !Directory.Exists(one.Run.Entry.Folder)
            || _result.Trials.Any(trial => trial.Cause == CauseSorting.Name(one.Cause)));

        // Repeats cannot save a night that has failed, but they say whether to bisect.
        if (open.Count > 0 && FindLeft() > TimeSpan.Zero)
            await RepeatAsync(open, lastGood with { Budget = FindLeft() }, context);

        TimeSpan FindLeft() => budget - TimeProvider.System.GetElapsedTime(began);
    }

    /// <summary>Lists the names under which a comparison of builds reports a cause and its consequences.</summary>
    private static List<string> ListNames(Cause cause) =>
        [CauseIdentity.Of(cause).Appearance, .. cause.Consequences.Select(SoughtCause.NameConsequence)];

    private async Task<bool> IsSameBuildAsync(CancellationToken stop)
    {
        try
        {
            return await Subjects.IdentifyAsync(lastGood.Node, engine: null, stop) is { } earlier
                && earlier == await Subjects.IdentifyAsync(order.Subjects[0].Node, engine: null, stop);
        }
        catch (Exception e) when (e is EngineException or ClusterException or IOException or OperationCanceledException)
        {
            // The comparison meets the same problem, and reports it.
            return false;
        }
    }

    private async Task<ComparedCause?> SendRequestsAsync(CampaignOutcome run, Cause cause, StageContext context)
    {
        var path = CauseRequests.Locate(context.Folder.Root, cause);
        if (!File.Exists(path))
            return null;
        var request = order.CreateRequest(run.Run);
        return await context.Queue.RunAsync(
            new(WorkKind.Replay, Nodes: 2, Cores: 0.4),
            () => PairedRequests.CompareAsync(path, request, lastGood.Repeat(request), context.Stop),
            context.Stop);
    }

    private async Task RepeatAsync(
        List<(CampaignOutcome Run, Cause Cause)> open, BaseBuild against, StageContext context)
    {
        var causes = open.ToLookup(one => one.Run.Entry.Folder!, StringComparer.Ordinal);
        var group = new ComparisonGroup(causes.Count * (order.RunShard ?? order.Shard).Count);
        var plans = causes.Select(same => Begin(group, same.First().Run, [.. same.Select(one => one.Cause)])).ToList();
        using var comparer = new BuildComparer(against, faults, context.Queue, context.Output, context.Stop)
        {
            Jobs = order.Jobs,
            ChangesRuns = false,
        };
        await foreach (var (plan, comparison) in comparer.CompareAsync(group, plans))
        {
            var left = comparison.Causes.ToList();
            foreach (var (_, cause) in causes[plan.First.Folder.Root])
            {
                var own = comparison.Causes.Where(one => ListNames(cause).Contains(one.Appearance)).ToList();
                left.RemoveAll(own.Contains);

                // Without a repeat, a comparison gives the night's own run as the candidate's count.
                if (own.MaxBy(one => (one.IsGrave, one.Verdict)) is { } worst)
                {
                    Add(context, cause, RetrialKind.Repeats,
                        plan.Runs.Candidate.Count > 1 ? worst : worst with { Candidate = default });
                }
            }

            AddLaterFailures(context, left);
            if (plan.Runs.Interruption is { } reason)
                context.Output.WriteLine(PrintableText.Of($"{plan.Id}: {reason}"));
        }
    }

    private PlanComparison Begin(ComparisonGroup group, CampaignOutcome run, List<Cause> causes)
    {
        var first = new JudgedRun(new RunFolder(run.Entry.Folder!), run.Judgement!);
        var asked = first with { Verdict = first.Verdict with { Causes = [.. causes], Counts = [] } };
        var runs = group.Begin(RunSample.Of(asked, run.Policy), run.Entry.Seconds);
        runs.IsTestedElsewhere = true;

        // Only unlisted causes are sorted, whether or not the listed ones pass.
        return new(first, runs, [order.CreateRequest(run.Run)], run.Policy with { AcceptsKnown = true }, run.Run.Id);
    }

    private void Add(StageContext context, Cause cause, RetrialKind kind, ComparedCause result)
    {
        var trial = new Retrial(CauseSorting.Name(cause), kind, result);
        context.HasFailed |= result.Verdict == Verdict.Invalid || result.IsGrave;
        Record(context, _result with { Trials = _result.Trials.Add(trial) });
        context.Output.WriteLine(PrintableText.Of($"  {trial.Cause}. {trial.Describe(_result.Build)}"));
    }

    /// <summary>Keeps the other causes that the repeats showed, unless they pass.</summary>
    private void AddLaterFailures(StageContext context, IEnumerable<ComparedCause> others)
    {
        var seen = CauseSorting.ListNew(context.Runs.Outcomes);
        var failures = others.Where(one => one.Verdict == Verdict.Invalid || (!seen.Contains(one.Appearance)
                && (CauseGravity.Of(one.Signature) == Severity.Grave || one.IsOpenHarm)))
            .Select(one => new Retrial(one.Appearance, RetrialKind.Repeats, one))
            .ToLookup(trial => seen.Contains(trial.Cause));
        Record(context, _result with
        {
            Trials = _result.Trials.AddRange(failures[true]),
            LaterFailures = _result.LaterFailures.AddRange(failures[false]),
        });
    }

    private void Record(StageContext context, LastGoodResult result) =>
        context.Journal.Add(new JournalRecord.Sorted(_result = result));
}
