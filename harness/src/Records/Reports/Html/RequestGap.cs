using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Harness.Records.Reports.Html;

/// <summary>A time in which no client sent a request, in seconds since the start of the run.</summary>
/// <param name="Title">Whether clients waited for the nodes or for the suite.</param>
/// <param name="Text">The faults and waits that may explain the gap.</param>
internal sealed record RequestGap(double From, double To, string Title, string Text)
{
    private const long Second = 1_000_000_000;
    private const long Shortest = 2 * Second;

    public static IEnumerable<RequestGap> FindAll(History history, ImmutableArray<RunEvent> timeline)
    {
        var (sent, answered, open) = ((long?)null, 0L, 0);
        foreach (var operation in history)
        {
            if (operation.Type != OperationType.Invoke)
            {
                (answered, open) = (operation.Time, open - 1);
                continue;
            }

            if (sent is { } from && operation.Time - from >= Shortest)
            {
                yield return new RequestGap(
                    PageContent.Seconds(from),
                    PageContent.Seconds(operation.Time),
                    open > 0 || operation.Time - answered < Second ? "awaiting replies" : "clients paused",
                    string.Join("; ", FindReasons(timeline, from, operation.Time).Distinct(StringComparer.Ordinal)));
            }

            (sent, open) = (operation.Time, open + 1);
        }
    }

    /// <summary>
    /// Lists the timeline events that may explain a gap. Looks a second past its end, since waits are recorded when
    /// they finish.
    /// </summary>
    private static IEnumerable<string> FindReasons(ImmutableArray<RunEvent> timeline, long from, long to) =>
        timeline.Where(entry => entry.Time <= to + Second).Select(entry => entry switch
        {
            { Data: WorkaroundUsed { Step: not null } used } when entry.Time > from + Second =>
                $"{used.Workaround} {used.Describe()}",
            { Kind: RunEventKind.FinalReads } when entry.Time > from => "recovery before the final reads",
            { Kind: RunEventKind.FaultBegin }
                when entry.Time < to - Second && (FaultSection.EndOf(timeline, entry)?.Time ?? to) > from + Second =>
                $"fault {entry.Name}",
            _ => null,
        }).OfType<string>();
}
