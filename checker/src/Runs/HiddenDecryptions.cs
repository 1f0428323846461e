using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Finds the failed decryptions that only a node's metrics or log show. A fault may excuse the failed request, but only
/// damage that the suite did to the data or the keys excuses these.
/// </summary>
internal static class HiddenDecryptions
{
    /// <summary>How long after a reply the metrics may show its failure, in nanoseconds.</summary>
    private const long ReadingDelay = 10_000_000_000;

    /// <summary>Reports each reason once for each process, unless a reply or an exit already shows it.</summary>
    public static IEnumerable<Finding> Find(RunRecord run, ImmutableArray<NodeStop> stops)
    {
        var (damaged, logs) = (DamagedDisk.FindAll(run), new NodeLogs(run));
        var counted =
            from entry in run.Timeline
            let failed = entry.Data as DecryptionFailed
            where failed is not null
            select Describe(entry.Nodes[0], entry.Time, failed.Reason, $"its metrics count {failed.Count}");
        var logged =
            from node in run.Disks.Select(image => image.Node).Distinct(StringComparer.Ordinal)
            from line in logs.ReadLines(node)
            let reason = DecryptionSigns.FindInLog(line.Text)
            where reason is not null
            select Describe(node, line.Time ?? 0, reason, "its log has the error");
        var replies = run.History.Where(reply => DecryptionFailures.Matches(reply.Error))
            .ToLookup(reply => DecryptionSigns.Classify(reply.Error!), reply => reply.Time, StringComparer.Ordinal);
        return counted.Concat(logged).DistinctBy(found => (found.Node, found.Variant, found.Time))
            .Where(found => !IsLawful(found.Node!, found.Time!.Value) && !IsShown(found))
            .DistinctBy(found => (found.Node, found.Variant, CountStarts(found)));

        bool IsLawful(string node, long time) =>
            damaged.Exists(disk => disk.MayHaveServed(node, time - ReadingDelay, time)) || LacksKeys(run, node, time);

        bool IsShown(Finding found) =>
            replies[found.Variant!].Any(time => Math.Abs(time - found.Time!.Value) <= ReadingDelay)
            || stops.Any(stop => stop.Kind == NodeStopKind.Unprovoked && stop.Node == found.Node
                && DecryptionSigns.FindInLog(stop.Error.Text) == found.Variant);

        int CountStarts(Finding found) => ListStarts(run, found.Node!).Count(start => start.Time <= found.Time);
    }

    private static Finding Describe(string node, long time, string reason, string evidence) =>
        new(RunKinds.DecryptionFailed, $"{node} failed to decrypt a stored value ({reason}): {evidence}.")
        {
            Node = node,
            Time = time,
            Variant = reason,
        };

    private static IEnumerable<RunEvent> ListStarts(RunRecord run, string node) =>
        run.Timeline.Where(entry => entry.Kind == RunEventKind.NodeStart && entry.Nodes.Contains(node));

    /// <summary>Checks whether the process may be one that the suite started without its keys or flags.</summary>
    private static bool LacksKeys(RunRecord run, string node, long time)
    {
        // A start is recorded when it has succeeded or failed, and the log has only whole seconds.
        var starts = ListStarts(run, node).ToList();
        return starts.Where(start => Math.Abs(start.Time - time) <= CauseFinder.LogPrecision)
            .Concat(starts.Where(start => start.Time < time - CauseFinder.LogPrecision).TakeLast(1))
            .Any(start => start.Name == ExitReason.Excused || NodeStops.TamperedStarts.Contains(start.Name));
    }
}
