using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Campaigns.Journals;
using Elastickv.Jepsen.Harness.Records.Judging;
using Elastickv.Jepsen.Harness.Records.Store;
using Elastickv.Jepsen.Harness.Scheduling;

namespace Elastickv.Jepsen.Harness.Records.Campaigns;

/// <summary>
/// Runs a campaign within a time budget, continuing after failures. Starts the longest runs first, or uses
/// <see cref="NightOrder"/> if not all fit. Skips journaled runs, and retries inconclusive ones once, since load is the
/// usual cause.
/// </summary>
/// <param name="carryOut">Executes and checks one run.</param>
internal sealed class CampaignRunner(
    Func<CampaignRun, CancellationToken, Task<JudgedRun>> carryOut,
    CampaignJournal journal,
    ICampaignObserver observer,
    WorkQueue queue)
{
    private const int MaxAttempts = 2;

    /// <summary>
    /// The number of suite errors, with no run reaching a verdict, after which the campaign gives up.
    /// </summary>
    private const int MaxFailures = 3;

    /// <summary>The polls in a row that must find the machine idle before a spare run starts.</summary>
    private const int IdlePolls = 4;

    private static readonly TimeSpan IdlePoll = TimeSpan.FromSeconds(1);

    private readonly CampaignTimes _times = new();
    private readonly HashSet<string> _announced = new(StringComparer.Ordinal);

    /// <summary>The most runs at a time, however many the queue would admit.</summary>
    public int Jobs { get; init; } = 1;

    /// <summary>The time beyond the budget in which an undecided run may still be repeated.</summary>
    internal TimeSpan Grace { get; init; }

    /// <summary>Whether one job takes the shortest runs, which fail the soonest.</summary>
    internal bool FailsEarly { get; init; }

    /// <summary>Whether an undecided run gets a second attempt.</summary>
    internal Func<bool> Retries { get; init; } = () => true;

    /// <summary>Returns the part of the budget that later stages need for the runs so far.</summary>
    internal Func<IEnumerable<CampaignOutcome>, TimeSpan> Reserve { get; init; } = _ => TimeSpan.Zero;

    /// <summary>Returns for how long other needed work will go on. A spare run must fit in that.</summary>
    internal Func<TimeSpan> SpareTime { get; init; } = () => TimeSpan.Zero;

    /// <inheritdoc cref="CampaignTimes.WriteLatency"/>
    internal TimeSpan WriteLatency { get => _times.WriteLatency; init => _times.WriteLatency = value; }

    /// <summary>Starts runs while they are expected to end within the budget, and until it is cancelled.</summary>
    public async Task<CampaignResult> RunAsync(Campaign campaign, TimeSpan budget, CancellationToken stop)
    {
        var outcomes = Recorded(campaign);
        var (began, isLimited) = (queue.Time.GetTimestamp(), budget != Timeout.InfiniteTimeSpan);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(stop, queue.End);
        var running = new Dictionary<Task<CampaignOutcome?>, CampaignRun>();
        try
        {
            for (var idlePolls = 0; ;)
            {
                var spent = queue.Time.GetElapsedTime(began) + Reserve(outcomes);
                var left = isLimited ? budget - spent : TimeSpan.MaxValue - Grace;
                var hasRoom = running.Count < Jobs && !end.IsCancellationRequested && !HasOnlySuiteErrors(outcomes);
                var spare = hasRoom ? FindSpare(campaign, outcomes, running.Values, left) : null;
                if (hasRoom && (Next(campaign, outcomes, [.. running.Values], left)
                    ?? (idlePolls < IdlePolls ? null : spare)) is { } run)
                {
                    idlePolls = 0;
                    observer.Begins(run, outcomes.Count, _times.Expect(run.Plan));
                    var item = WorkItem.OfRun(run.Plan, ChooseLine(campaign, run, outcomes));
                    running.Add(Task.Run(() => TryAsync(run, item, end.Token), CancellationToken.None), run);
                    continue;
                }

                if (running.Count == 0 && spare is null)
                    return new CampaignResult(WithoutSpareRuns(campaign, outcomes), [.. outcomes]);
                Task[] poll = spare is null ? [] : [Task.Delay(IdlePoll, queue.Time, end.Token)];
                var first = await Task.WhenAny([.. running.Keys, .. poll]);
                idlePolls = queue.HasIdleTime ? idlePolls + 1 : 0;
                if (first is Task<CampaignOutcome?> ended && running.Remove(ended) && await ended is { } outcome)
                    Record(ApplyCampaignPolicy(campaign, outcome), outcomes);
            }
        }
        finally
        {
            // If the journal cannot be written, the other clusters must still be removed.
            await end.CancelAsync();
            await Task.WhenAll(running.Keys);
        }
    }

    private static Campaign WithoutSpareRuns(Campaign campaign, List<CampaignOutcome> outcomes)
    {
        var unstarted = campaign.Runs.Where(run => !campaign.Needs(run) && !IsAmong(run, outcomes)).ToList();
        var named = unstarted.Where(run => run.IsSpare).Select(run =>
            new SkippedRun(run, new(UntestedReason.LeftOut, run.Name, "no time was left; the nightly runs it")));
        return campaign with { Runs = campaign.Runs.RemoveRange(unstarted), Skipped = [.. campaign.Skipped, .. named] };
    }

    private static bool IsAmong(CampaignRun run, List<CampaignOutcome> outcomes) =>
        outcomes.Exists(one => one.Run.Id == run.Id);

    /// <summary>Load may be what left a run undecided. Only a night has no time to wait for all other work.</summary>
    private static WorkKind ChooseLine(Campaign campaign, CampaignRun run, List<CampaignOutcome> outcomes) =>
        outcomes.Exists(one => one.Run.Id == run.Id && one.Verdict == Verdict.Unknown)
            ? campaign.FillsBudget ? WorkKind.Replay : WorkKind.Alone
            : campaign.FillsBudget || run.IsSpare ? WorkKind.Spare : WorkKind.Run;

    private static CampaignOutcome ApplyCampaignPolicy(Campaign campaign, CampaignOutcome outcome) =>
        outcome with { AcceptsKnown = campaign.AcceptsKnown, KnownIssues = campaign.KnownIssues, Waivers = campaign.Waivers };

    private static bool HasOnlySuiteErrors(List<CampaignOutcome> outcomes) => outcomes.Count >= MaxFailures && outcomes.TrueForAll(outcome => outcome.Judgement is null);

    private void Record(CampaignOutcome outcome, List<CampaignOutcome> outcomes)
    {
        if (outcome.Judgement is not null)
            _times.Learn(outcome.Run.Plan, TimeSpan.FromSeconds(outcome.Entry.Seconds));
        journal.Add(new JournalRecord.RunEnded(outcome.Run, outcome.Entry, outcome.Judgement));
        outcomes.Add(outcome);
        observer.Ended(outcome);
    }

    private CampaignRun? FindSpare(
        Campaign campaign, List<CampaignOutcome> outcomes, ICollection<CampaignRun> running, TimeSpan left) =>
        campaign.Runs.FirstOrDefault(run => run.IsSpare && !IsAmong(run, outcomes) && !running.Contains(run)
            && _times.Expect(run.Plan) is var time && time <= left && time <= SpareTime());

    /// <summary>The run to begin now; null if there is none, or if it has to wait for those that are running.</summary>
    private CampaignRun? Next(
        Campaign campaign, List<CampaignOutcome> outcomes, List<CampaignRun> running, TimeSpan left)
    {
        var attempts = CampaignPolicy.AddDecidedElsewhere(campaign, [.. outcomes])
            .ToLookup(outcome => outcome.Run.Id, StringComparer.Ordinal);
        var missed = CampaignGap.Of(campaign, outcomes)
            .Where(gap => campaign.IsComplete && gap is { IsWaived: false, Item.Reason: UntestedReason.NotReached })
            .Select(gap => gap.Item.Name)
            .ToHashSet(StringComparer.Ordinal);

        // One repeat for each: a fault that was missed twice is unlikely to be reached by every other long plan.
        missed.ExceptWith(attempts.SelectMany(run => run.Skip(1)).SelectMany(again => again.NotTested).Select(item => item.Name));
        var candidates = campaign.Runs
            .Where(run => !running.Exists(other => other.Id == run.Id) && (!run.IsSpare || attempts[run.Id].Any()))
            .Where(run =>
                attempts[run.Id].Count() < (Retries() ? MaxAttempts : 1))
            .Where(run => attempts[run.Id].All(attempt => attempt.IsWorthRepeating || Missed(attempt)))
            .Where(run => _times.Expect(run.Plan) <= (NeedsQuiet(run) ? left + Grace : left) || MayBeCut(run))
            .ToList();
        if (campaign.FillsBudget)
        {
            // No time is left at the end of such a campaign, so a repeat comes at once.
            var repeat = candidates.Find(NeedsQuiet);
            if (repeat is not null || running.Exists(NeedsQuiet))
                return running.Count == 0 ? repeat : null;
            var spent = outcomes.Select(outcome => (outcome.Run, outcome.Entry.Seconds))
                .Concat(running.Select(run => (run, _times.Expect(run.Plan).TotalSeconds)));
            return NightOrder.Next(
                NightOrder.UntestedFirst(candidates, outcomes, running), spent, ReportFrequentCauses(campaign, outcomes));
        }

        var shortest = candidates.Where(run => !attempts[run.Id].Any()).MinBy(run => _times.Expect(run.Plan));
        if (FailsEarly && shortest is not null
            && running.TrueForAll(other => _times.Expect(other.Plan) > _times.Expect(shortest.Plan)))
            return shortest;
        var next = candidates
            .OrderBy(run => attempts[run.Id].Count())
            .ThenBy(NeedsQuiet)
            .ThenByDescending(run => _times.Expect(run.Plan))
            .FirstOrDefault();
        if (next is null || !attempts[next.Id].Any())
            return next;

        // Repeats wait for all first attempts, which may reach what was missed.
        return running.TrueForAll(other => attempts[other.Id].Any() && !NeedsQuiet(other) && !NeedsQuiet(next)) ? next : null;

        // A user's own scenario is worth starting even if the night's end cuts it short, since it is then checked.
        bool MayBeCut(CampaignRun run) =>
            campaign.FillsBudget && run.IsFromFile && left > TimeSpan.Zero && !attempts[run.Id].Any();

        // Load from other clusters may be what left it undecided.
        bool NeedsQuiet(CampaignRun run) => attempts[run.Id].Any(attempt => attempt.Verdict == Verdict.Unknown);

        // A valid random plan may have failed to reach a fault that no other run has.
        bool Missed(CampaignOutcome attempt) =>
            attempt.Verdict == Verdict.Valid
                && attempt.NotTested.Any(item =>
                    item.Reason == UntestedReason.NotReached && missed.Contains(item.Name));
    }

    private List<FrequentCause> ReportFrequentCauses(Campaign campaign, List<CampaignOutcome> outcomes)
    {
        var frequent = FrequentCause.FindAll(outcomes, campaign.Runs);
        foreach (var reason in frequent.Select(cause => cause.Describe()).Where(_announced.Add))
            observer.Steers(reason);
        return frequent;
    }

    /// <summary>Executes a run, converting an exception to a failed outcome. Returns null if cancelled.</summary>
    private async Task<CampaignOutcome?> TryAsync(CampaignRun run, WorkItem item, CancellationToken end)
    {
        var (time, began) = (queue.Time, queue.Time.GetTimestamp());
        try
        {
            using var admission = await queue.EnterAsync(item, end);
            began = time.GetTimestamp();
            var judged = await carryOut(run, end);
            var took = time.GetElapsedTime(began);
            if (judged.Verdict.Verdict == Verdict.Valid)
                DiskRemoval.Remove(judged.Folder);
            return new CampaignOutcome(run, new CampaignEntry(run.Id, took.TotalSeconds, judged.Folder.Root, Error: null), judged.Verdict);
        }
        catch (DeadlineException late)
        {
            var entry = new CampaignEntry(run.Id, time.GetElapsedTime(began).TotalSeconds, late.Folder, late.Message);
            return new CampaignOutcome(run, entry with { GivenUp = true }, Judgement: null);
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested || queue.End.IsCancellationRequested)
        {
            return null;
        }
        catch (Exception exception)
        {
            return new CampaignOutcome(run, new CampaignEntry(run.Id, time.GetElapsedTime(began).TotalSeconds, Folder: null, $"{exception.GetType().Name}: {exception.Message}"), Judgement: null);
        }
    }

    private List<CampaignOutcome> Recorded(Campaign campaign) =>
    [
        .. from attempt in journal.ListAttempts()
           join run in campaign.Runs on attempt.Run.Id equals run.Id
           select ApplyCampaignPolicy(campaign, new(run, attempt.Entry, attempt.Verdict)),
    ];
}
