using System.Collections.Immutable;
using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Files;
using Elastickv.Jepsen.Harness.Records.Store;

namespace Elastickv.Jepsen.Harness.Records.Shrinking;

/// <summary>
/// Searches for the smallest plan that still shows a cause. Each step of the search depends only on what runs showed: after a kill it is taken again from the journal, without running anything twice.
/// </summary>
/// <param name="run">Runs a plan once; the digest of the plan is filled in here.</param>
/// <param name="journal">What is recorded.</param>
/// <param name="observer">Is told.</param>
/// <param name="time">The clock of the budget.</param>
public sealed class Shrinker(Func<Plan, CancellationToken, Task<Showing>> run, Journal<Showing> journal, IShrinkObserver observer, TimeProvider time)
{
    /// <summary>So many runs in a row must show the cause: a plan that shows it now and then helps nobody.</summary>
    private const int Confirmations = 3;

    /// <summary>How often the smallest plan is run in the end, to say how reliable it is.</summary>
    private const int Measurements = 10;

    /// <summary>So many of them must show the cause; otherwise the plan before it is better, though it is larger.</summary>
    private const int Reliable = 8;

    /// <summary>As many times the clients, and the operations, of a plan that shows the cause too seldom.</summary>
    private const int MoreClients = 3;

    /// <summary>The part of the budget that the search may take; the rest is for the measurement.</summary>
    private const double SearchShare = 0.75;

    private readonly FruitlessPlans _fruitless = new();

    private readonly Dictionary<string, Queue<Showing>> _recorded = journal.Entries
        .GroupBy(showing => showing.Plan, StringComparer.Ordinal).ToDictionary(showings => showings.Key, showings => new Queue<Showing>(showings), StringComparer.Ordinal);

    private bool _isCutShort;
    private bool _isReproduced = journal.Entries.Any(showing => showing.IsShown);

    /// <summary>The events of the run that showed the cause. What it began later is cut without a run.</summary>
    public ImmutableArray<RunEvent> Timeline { get; init; } = [];

    /// <param name="plan">What showed the cause.</param>
    /// <param name="shown">When it did, since the run began; null if nobody knows.</param>
    /// <param name="budget">How long all of it may take.</param>
    /// <param name="stop">Ends the search with what there is.</param>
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

        var result = await SettleAsync(plan, found, all.Token);
        return result with { IsCutShort = _isCutShort, IsReproduced = _isReproduced };
    }

    /// <summary>
    /// The smallest plan that shows the cause nearly always; the most reliable one if there is none, or no time to look for it. What takes an operation under way at a certain
    /// moment may show with more clients only than the run had.
    /// </summary>
    private async Task<ShrinkResult> SettleAsync(Plan plan, Stack<Plan> found, CancellationToken end)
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

    /// <summary>The first plan that is smaller and shows the cause; null if there is none, or no time for one.</summary>
    private async Task<(Plan Plan, TimeSpan? Shown)?> NextAsync(Plan plan, TimeSpan? shown, HashSet<string> tried, CancellationToken end)
    {
        foreach (var smaller in Reductions.Of(plan, shown).Where(smaller => tried.Add(Digest(smaller)) && !_fruitless.Cover(smaller)))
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
            _fruitless.Add(smaller);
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

    /// <summary>Null if there is no time left.</summary>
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
