using System.Collections.Immutable;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>
/// Searches for the smallest plan that still reproduces a failure. The search is deterministic given the run results,
/// so it resumes from its journal without repeating runs.
/// </summary>
/// <remarks>
/// Greedily accepts the first candidate from <see cref="Reductions"/> that reproduces three times in a row, and
/// repeats. Then measures the result, falling back to larger plans or more clients if it is unreliable.
/// </remarks>
/// <param name="run">Runs a plan once; the digest of the plan is filled in here.</param>
internal sealed class Shrinker(Func<Plan, CancellationToken, Task<Showing>> run, Journal<Showing> journal, IShrinkObserver observer, TimeProvider time)
{
    /// <summary>The number of consecutive reproductions required to accept a smaller plan.</summary>
    private const int Confirmations = 3;

    /// <summary>The number of final runs that measure a plan's reliability.</summary>
    private const int Measurements = 10;

    /// <summary>
    /// The number of measurement runs that must reproduce the failure; otherwise a larger plan is tried.
    /// </summary>
    private const int Reliable = 8;

    /// <summary>The factor applied to the clients and rate of a plan that reproduces too rarely.</summary>
    private const int MoreClients = 3;

    /// <summary>The part of the budget that the search may take; the rest is for the measurement.</summary>
    private const double SearchShare = 0.75;

    private readonly NonReproducingPlans _nonReproducing = new();

    private readonly Dictionary<string, Queue<Showing>> _recorded = journal.Entries
        .GroupBy(showing => showing.Plan, StringComparer.Ordinal).ToDictionary(showings => showings.Key, showings => new Queue<Showing>(showings), StringComparer.Ordinal);

    private bool _isCutShort;
    private bool _isReproduced = journal.Entries.Any(showing => showing.IsShown);

    /// <summary>The original run's events, used to drop steps after the failure without a trial run.</summary>
    public ImmutableArray<RunEvent> Timeline { get; init; } = [];

    /// <param name="plan">The plan that failed.</param>
    /// <param name="shown">When the failure appeared, from the run's start; null if unknown.</param>
    /// <param name="stop">Ends the search with the best result so far.</param>
    public async Task<ShrinkResult> RunAsync(Plan plan, TimeSpan? shown, TimeSpan budget, CancellationToken stop)
    {
        using var allTime = new CancellationTokenSource(budget, time);
        using var searchTime = new CancellationTokenSource(budget * SearchShare, time);
        using var all = CancellationTokenSource.CreateLinkedTokenSource(stop, allTime.Token);
        using var search = CancellationTokenSource.CreateLinkedTokenSource(stop, searchTime.Token);
        var found = new Stack<Plan>();
        var tried = new HashSet<string>(StringComparer.Ordinal) { Digest(plan) };
        if (!Timeline.IsEmpty && LateSteps.Remove(plan, Timeline, shown) is var cut
            && cut.Steps.Length < plan.Steps.Length)
        {
            // A later step may have been needed to see the cause. The measurement then goes back to the whole plan.
            found.Push(plan);
            found.Push(cut);
            observer.Shrunk(cut);
        }

        while (await NextAsync(found.TryPeek(out var smallest) ? smallest : plan, shown, tried, search.Token) is var (smaller, moment))
        {
            found.Push(smaller);
            shown = moment;
            observer.Shrunk(smaller);
        }

        var result = await ChooseReliableAsync(plan, found, all.Token);
        return result with { IsCutShort = _isCutShort, IsReproduced = _isReproduced };
    }

    /// <summary>
    /// Returns the smallest plan that reproduces reliably, or else the most reliable one measured. Also tries more
    /// clients, for failures that need an operation in flight.
    /// </summary>
    private async Task<ShrinkResult> ChooseReliableAsync(Plan plan, Stack<Plan> found, CancellationToken end)
    {
        var best = await MeasureAsync(found.TryPop(out var smallest) ? smallest : plan, end);
        while (best.Shown < Reliable && !end.IsCancellationRequested && found.TryPop(out var larger))
        {
            observer.Unreliable(best, larger);
            if (await MeasureAsync(larger, end) is { Runs: > 0 } next && next.Share >= best.Share)
                best = next;
        }

        if (best.Shown is > 0 and < Reliable && !end.IsCancellationRequested)
        {
            var busier = Busier(best.Plan);
            observer.Unreliable(best, busier);
            if (await MeasureAsync(busier, end) is var next && next.Share > best.Share)
                best = next;
        }

        if (best.Plan != plan)
            observer.Shrunk(best.Plan);
        return best;
    }

    /// <summary>
    /// Returns the first smaller plan that reproduces the failure, or null if there is none or time runs out.
    /// </summary>
    private async Task<(Plan Plan, TimeSpan? Shown)?> NextAsync(Plan plan, TimeSpan? shown, HashSet<string> tried, CancellationToken end)
    {
        foreach (var smaller in Reductions.Of(plan, shown).Where(smaller => tried.Add(Digest(smaller)) && !_nonReproducing.Subsumes(smaller)))
        {
            Showing? last = null;
            for (var number = 0; number < Confirmations && (last is null || last.IsShown); number++)
            {
                last = await TryAsync(smaller, end);
                if (last is null)
                    return null;
            }

            if (last!.IsShown)
                return (smaller, last.Seconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null);
            _nonReproducing.Add(smaller);
        }

        return null;
    }

    private async Task<ShrinkResult> MeasureAsync(Plan plan, CancellationToken end)
    {
        var (shown, runs) = (0, 0);
        while (runs < Measurements && (runs - shown <= Measurements - Reliable) && await TryAsync(plan, end) is { } showing)
        {
            runs++;
            shown += showing.IsShown ? 1 : 0;
        }

        return new ShrinkResult(plan, shown, runs);
    }

    /// <summary>Runs a plan once, or replays its journaled result. Returns null if time has run out.</summary>
    private async Task<Showing?> TryAsync(Plan plan, CancellationToken end)
    {
        var digest = Digest(plan);
        if (_recorded.TryGetValue(digest, out var before) && before.TryDequeue(out var known))
            return known;
        _isCutShort |= end.IsCancellationRequested;
        if (end.IsCancellationRequested)
            return null;
        observer.Tries(plan);
        try
        {
            var showing = await run(plan, end) with { Plan = digest };
            journal.Append(showing);
            _isReproduced |= showing.IsShown;
            observer.Tried(showing.IsShown);
            return showing;
        }
        catch (OperationCanceledException) when (end.IsCancellationRequested)
        {
            _isCutShort = true;
            return null;
        }
    }

    private static Plan Busier(Plan plan) =>
        plan with { Settings = plan.Settings with { Concurrency = plan.Settings.Concurrency * MoreClients, Rate = plan.Settings.Rate * MoreClients } };

    private static string Digest(Plan plan) => Convert.ToHexStringLower(SHA256.HashData(PlanFile.Bytes(plan)));
}
