using System.Collections;
using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Cli.Jobs.Points;
using Elastickv.Jepsen.Cli.Launch.Scenarios;
using Elastickv.Jepsen.Harness.Clusters.Points;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Campaigns.Merging;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Harness.Records.Replay;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Cli.Jobs.Campaigns;

/// <summary>
/// Adds runs that delay or kill nodes at instrumentation points. Each round is planned from earlier outcomes, so a
/// resumed campaign gets the same plans.
/// </summary>
internal sealed class DirectedRuns(CampaignOrder order, PointTargets targets, CampaignFolder folder)
{
    /// <summary>
    /// The fraction of a nightly campaign's time for runs that delay or kill nodes at instrumentation points. These
    /// runs go first.
    /// </summary>
    private const double NightlyShare = 0.25;

    private readonly CampaignSubject _subject = order.Subjects[0];
    private readonly Dictionary<string, ImmutableArray<RunEvent>> _timelines = new(StringComparer.Ordinal);

    /// <param name="run">Executes the runs missing from the journal, until a share of the budget is spent.</param>
    public async Task<CampaignResult> RunAsync(Campaign campaign, Func<Campaign, double, Task<CampaignResult>> run)
    {
        if (!campaign.FillsBudget)
            return await RunRoundsAsync(campaign, round => run(round, 1));
        var first = campaign with { Runs = [.. targets.DelayedRuns.Select(CreateRun)], FillsBudget = false };
        var done = await RunRoundsAsync(first, round => run(round, NightlyShare));
        return await run(campaign with { Runs = [.. done.Final.Select(one => one.Run), .. campaign.Runs] }, 1);
    }

    /// <summary>
    /// Records what the decided runs and the candidate's scripted clusters have executed, and writes the profile for
    /// <c>go tool cover</c>.
    /// </summary>
    public PointProfile Record(CampaignResult result, CampaignJournal journal)
    {
        var executed = ExecutedPoints.Read(targets.Table, folder.Root);
        foreach (var (_, points) in ReadExecuted(result.Outcomes))
            executed.Or(points);
        var crashes = CreateSweep(result).ListResults().ToImmutableArray();
        var tried = crashes.Where(crash => crash.Run is not null && order.Campaign.FillsBudget)
            .Select(crash => KeyValuePair.Create(crash.Point.Name, DateTimeOffset.UtcNow));
        journal.Add(new JournalRecord.Swept(new PointReport
        {
            Change = targets.Change is { } change ? DescribeChange(change, executed, result) : null,
            Crashes = crashes,
            NeedsKills = targets.IsSweep,
            LacksRuns = order.RunShard is null,
            Swept = targets.Swept.SetItems(tried),
        }));
        var profile = PointProfile.Of(targets.Table, executed);
        profile.Write(folder.Root);
        return profile;
    }

    private async Task<CampaignResult> RunRoundsAsync(Campaign campaign, Func<Campaign, Task<CampaignResult>> run)
    {
        var own = campaign.Runs.Select(one => one.Id).ToHashSet(StringComparer.Ordinal);
        var result = await run(campaign);
        if (!result.Left.IsEmpty && campaign.NeedsEveryRun)
            return result;
        var delayed = DelayPlans.DelayChange(ReadExecuted(result.Final), targets.Delayed).ToList();
        do
        {
            var next = delayed.Concat(CreateSweep(result).PlanNext()).Select(CreateRun)
                .ExceptBy(campaign.Runs.Select(one => one.Id), one => one.Id, StringComparer.Ordinal).ToList();
            if (next.Count == 0)
                break;
            campaign = campaign with { Runs = campaign.Runs.AddRange(next) };
            result = await run(campaign);
        }
        while (result.Left.All(one => own.Contains(one.Id)));

        // Only an explicit crash sweep needs all its runs. Other campaigns report those that did not fit.
        var dropped = result.Left.RemoveAll(one => targets.IsSweep || own.Contains(one.Id));
        return new(result.Campaign with { Runs = result.Campaign.Runs.RemoveRange(dropped) }, result.Outcomes);
    }

    private CrashSweep CreateSweep(CampaignResult result) => new(
        new SweepPlans(_subject.SetupFor(scenario: null).ApplyTo(ScenarioSetup.Usual)),
        targets.DiskCalls,
        [
            .. result.Final.Where(outcome => outcome.Run.Plan.Scenario is null)
                .Where(outcome => outcome.Run.Name.StartsWith(SweepRun.Prefix, StringComparison.Ordinal))
                .Select(outcome => new SweepRun(outcome, ReadTimeline(outcome))),
        ])
    {
        PowerLossUnsupportedReason = _subject.Machine.PowerObstacle,
        MaxOpen = order.Campaign.FillsBudget ? CrashTrigger.Writes.PerRun : int.MaxValue,
        Swept = targets.Swept,
        TriesEveryTrigger = targets.IsSweep,
        SurveySeed = (ulong)order.Shard.Number,
    };

    /// <summary>Creates a run and saves its plan for replay, since no command-line option can generate it.</summary>
    private CampaignRun CreateRun((string Name, Plan Plan) planned)
    {
        var run = new CampaignRun(planned.Name, _subject.DriverName, planned.Plan, Command: "");
        var plans = Directory.CreateDirectory(Path.Combine(folder.Root, "plans"));
        var path = Path.Combine(plans.FullName, $"{run.Id.Replace(' ', '-')}.json");
        PlanFile.Write(run.Plan, path);
        var subject = run.Plan.Settings.Upgrades ? _subject.Recorded : _subject.Recorded with { Previous = null };
        return run with { Command = ReplayCommand.Rollout(path, subject) };
    }

    private IEnumerable<(CampaignRun Run, BitArray Executed)> ReadExecuted(IEnumerable<CampaignOutcome> outcomes) =>
        from outcome in outcomes
        where outcome.Verdict != Verdict.Unknown
        select (outcome.Run, ExecutedPoints.Read(targets.Table, outcome.Entry.Folder!));

    private ImmutableArray<RunEvent> ReadTimeline(CampaignOutcome outcome)
    {
        if (outcome.Entry.Folder is not { } run)
            return [];
        if (!_timelines.TryGetValue(run, out var events))
            _timelines[run] = events = [.. TimelineReader.ReadFile(new RunFolder(run).Timeline)];
        return events;
    }

    private ChangeReport DescribeChange(SourceChange change, BitArray executed, CampaignResult result)
    {
        var sleeps = result.Outcomes.SelectMany(outcome => ReadTimeline(outcome))
            .SelectMany(entry => (entry.Data as SleptAtPoints)?.Sleeps ?? [])
            .ToLookup(sleep => sleep.Point);
        var changed = change.FindPoints(targets.Table);
        var statements = changed.Select(point => new ChangedStatement(
            point.Site, point.LastLine, point.HandlesError, executed[point.Id], sleeps[point.Site].Count()));
        return new ChangeReport([.. statements], change.FindOtherFiles(targets.Table))
        {
            Unplaced = [.. change.FindUnplaced(targets.Table)],
            ScriptedFunctions = ListFunctions(folder.Root),
            FunctionsByRun = result.Outcomes.Where(run => run.HasViolations).Select(run => run.Entry.Folder!)
                .ToImmutableDictionary(RunLocator.Label, ListFunctions, StringComparer.Ordinal),
        };

        ImmutableArray<string> ListFunctions(string place)
        {
            var ran = ExecutedPoints.Read(targets.Table, place);
            return [.. changed.Where(one => ran[one.Id]).Select(one => one.Function).Distinct(StringComparer.Ordinal)];
        }
    }
}
