using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Consistency.Limits;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Formats;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Models;

/// <summary>
/// Reads and checks a recorded history under shared time and memory limits. At a limit the verdict is <c>unknown</c>,
/// unless a violation was already proven.
/// </summary>
/// <param name="limits">The total time and the process memory allowed.</param>
public sealed class HistoryJudge(IHistoryModel model, SearchLimits limits, TimeProvider clock)
{
    private const int EventsBetweenCancellationChecks = 1 << 12;

    /// <summary>The extra time that a model gets before it is cancelled, and again before it is abandoned.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(200);

    /// <param name="input">The history, which is left open.</param>
    /// <param name="consistency">The consistency model; null for the default.</param>
    /// <exception cref="MalformedInputException">Something in the input is not an operation.</exception>
    /// <exception cref="MalformedHistoryException">The operations do not form a valid history.</exception>
    public Task<Judgement> JudgeAsync(HistoryInput input, string? consistency, CancellationToken cancellationToken) =>
        JudgeAsync(input, new CheckRequest { Consistency = consistency }, cancellationToken);

    /// <param name="input">The history, which is left open.</param>
    /// <param name="request">
    /// The options. This instance overrides their clock, and the input their meaning of nil.
    /// </param>
    /// <exception cref="MalformedInputException">Something in the input is not an operation.</exception>
    /// <exception cref="MalformedHistoryException">The operations do not form a valid history.</exception>
    public async Task<Judgement> JudgeAsync(HistoryInput input, CheckRequest request, CancellationToken cancellationToken)
    {
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var token = stop.Token;
        var progress = new HistoryCheckProgress(clock);
        var work = Task.Run(() => Judge(input, request, progress, token), CancellationToken.None);
        await Task.WhenAny(work, Task.Delay(limits.Time + Grace, clock, token));
        await stop.CancelAsync();
        await Task.WhenAny(work, Task.Delay(Grace, clock, CancellationToken.None));
        cancellationToken.ThrowIfCancellationRequested();
        try
        {
            return work.IsCompleted ? await work : GaveUp(progress, LimitText.OfTime(limits));
        }
        catch (OperationCanceledException)
        {
            return GaveUp(progress, LimitText.OfTime(limits));
        }
        catch (Exception e) when (IsOutOfMemory(e))
        {
            return GaveUp(progress, LimitText.OfMemory(limits));
        }
    }

    private Judgement Judge(HistoryInput input, CheckRequest request, HistoryCheckProgress progress, CancellationToken stop)
    {
        var check = model.Begin(request with { Clock = clock, NilIsUnknown = input.NilIsUnknown });
        progress.Check = check;
        input.Order = new EventOrder();
        try
        {
            Read(input, check, progress, stop);
        }
        catch (Exception e) when (e is MalformedInputException or MalformedHistoryException)
        {
            if (input.TryRestartSorted())
                return Judge(input, request, progress, stop);
            if (!input.IsSorted || e is MalformedInputException
                || e.Message.Contains(EventOrder.Remedy, StringComparison.Ordinal))
                throw;
            var reason = $"its lines are out of order, and sorting them fails ({e.Message}): {EventOrder.Remedy}";
            throw new MalformedInputException(input.Source, 0, reason, e);
        }

        var left = new SearchLimits(limits.Time - progress.Elapsed, HistoryMemory.LeftOf(limits.MemoryBytes)) { Whole = limits };
        progress.EndParsing();
        var report = check.Decide(left, stop);
        return new Judgement(report, progress.Events, progress.ParseTime, progress.CheckTime);
    }

    private static void Read(HistoryInput input, IHistoryCheck check, HistoryCheckProgress progress, CancellationToken stop)
    {
        if (check is IFileHistoryCheck itself)
        {
            itself.ReadAll(input, taken =>
            {
                stop.ThrowIfCancellationRequested();
                progress.Read(taken);
            });
            return;
        }

        var events = 0L;
        foreach (var operation in input.ReadAll())
        {
            if (events++ % EventsBetweenCancellationChecks == 0)
            {
                stop.ThrowIfCancellationRequested();
                progress.Read(events);
            }

            check.Add(operation);
        }

        progress.Read(events);
    }

    private Judgement GaveUp(HistoryCheckProgress progress, string limit)
    {
        if (progress.Check?.Found is { Result.Verdict: Verdict.Invalid } proven)
            return new Judgement(proven, progress.Events, progress.ParseTime, progress.CheckTime);
        var stage = progress.IsParsed ? "while checking" : "while reading";
        var finding = new Finding(EvidenceKinds.GaveUp,
            $"Inconclusive: the check reached {limit} {stage}, after {progress.Events} events.");
        var result = new CheckResult(model.Name, Verdict.Unknown, [finding], ImmutableSortedDictionary<string, long>.Empty);
        return new Judgement(new CheckReport(result), progress.Events, progress.ParseTime, progress.CheckTime);
    }

    private static bool IsOutOfMemory(Exception e) =>
        e is OutOfMemoryException || (e is AggregateException several && several.Flatten().InnerExceptions.Any(IsOutOfMemory));
}
