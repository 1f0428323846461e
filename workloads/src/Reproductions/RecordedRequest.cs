using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Consistency.Redis.Commands;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Workloads.Reproductions;

/// <summary>One command or API call from the history of a model-based workload.</summary>
/// <param name="Wave">Operations with the same number are sent at the same moment.</param>
/// <param name="Operation">The invocation. A transaction, script or sequence has several requests.</param>
/// <param name="Step">The request, followed by its reply or nil.</param>
internal sealed partial record RecordedRequest(long Wave, Operation Operation, OperationValue Step)
{
    /// <summary>How many milliseconds after a timer's end a replay goes on.</summary>
    private const int Slack = 50;

    /// <summary>Whether the request is part of the last operation that the run's finding cites.</summary>
    public bool IsBlamed { get; init; }

    /// <summary>The TTLs, delays and visibility timeouts that the request starts, in milliseconds.</summary>
    public ImmutableArray<long> Timers { get; init; } = [];

    [GeneratedRegex("\"(?:VisibilityTimeout|DelaySeconds)\":(?<seconds>[0-9]{1,6})", RegexOptions.None, 60_000)]
    private static partial Regex SqsTimer { get; }

    /// <summary>Extracts the requests on a finding's key, excluding failed ones and grouping concurrent ones.</summary>
    public static List<RecordedRequest> Extract(History history, Finding finding)
    {
        var (open, calls) = (new Dictionary<int, Operation>(), new List<(Operation Begin, Operation End)>());
        foreach (var operation in history)
        {
            if (operation.Type == OperationType.Invoke && operation.Key == finding.Key)
                open[operation.Process] = operation;
            else if (open.Remove(operation.Process, out var begin) && operation.Type != OperationType.Fail)
                calls.Add((begin, operation));
        }

        var blamed = calls
            .Where(call => finding.Operations.Contains(call.Begin.Index) || finding.Operations.Contains(call.End.Index))
            .Max(call => (long?)call.End.Index);
        var last = blamed ?? long.MaxValue;
        var (requests, wave, firstEnd) = (new List<RecordedRequest>(), 0L, -1L);
        foreach (var (begin, end) in calls.Where(call => call.Begin.Index < last).OrderBy(call => call.Begin.Index))
        {
            (wave, firstEnd) = begin.Index > firstEnd
                ? (begin.Index, end.Index)
                : (wave, Math.Min(firstEnd, end.Index));
            var steps = (end.Type == OperationType.Ok ? end : begin).Value.Items ?? [];
            requests.AddRange(steps.Select(step =>
                new RecordedRequest(wave, begin, step) { IsBlamed = end.Index == blamed, Timers = ListTimers(step) }));
        }

        return requests;
    }

    /// <summary>
    /// Groups requests into concurrent batches, and those by operation. The pause before a batch lets those timers end
    /// that had ended by then in the run, so it is much shorter than the recorded one.
    /// </summary>
    public static IEnumerable<(TimeSpan Pause, List<List<RecordedRequest>> Wave)> Group(
        IEnumerable<RecordedRequest> requests)
    {
        var (timers, waited) = (new List<(long EndInRun, long EndInReplay)>(), 0L);
        foreach (var wave in requests.GroupBy(request => request.Wave))
        {
            var (now, before) = (wave.First().Operation.Time / 1_000_000, waited);
            waited = timers.Where(timer => timer.EndInRun <= now).Select(timer => timer.EndInReplay)
                .Append(waited).Max();
            timers.AddRange(wave.SelectMany(one => one.Timers, (_, timer) => (now + timer, waited + timer + Slack)));
            yield return (
                TimeSpan.FromMilliseconds(waited - before),
                [.. wave.GroupBy(one => one.Operation.Index).Select(operation => operation.ToList())]);
        }
    }

    public static bool HasPause(IEnumerable<RecordedRequest> requests) =>
        Group(requests).Any(batch => batch.Pause > TimeSpan.Zero);

    private static ImmutableArray<long> ListTimers(OperationValue step)
    {
        ImmutableArray<string> words = [.. (step.Items ?? []).SkipLast(1).Select(word => word.Text ?? "")];
        var sqs = words.SelectMany(word => SqsTimer.Matches(word))
            .Select(match => 1000 * long.Parse(match.Groups["seconds"].Value, CultureInfo.InvariantCulture));
        var redis = words.IsEmpty ? [] : new RedisCommand(words).Ttls.Select(ttl => (long)int.CreateSaturating(ttl));
        return [.. redis.Concat(sqs).Where(timer => timer > 0)];
    }
}
