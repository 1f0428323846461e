using Elastickv.Jepsen.Checker.Explanations.Replay;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Explanations.Writes;

/// <summary>Corrects histories of list-append transactions and of queues.</summary>
internal sealed class ListCorrections(Corrections corrections)
{
    private LoggedWrites Log => corrections.Log;

    /// <summary>
    /// Removes a list element's write from the history, and the element from the reads that may have seen it.
    /// </summary>
    public void RemoveElement(Mutation row, string canary, Func<Attempt, bool> maySee)
    {
        var writer = Log.WriterOf(canary);
        if (writer is null || writer.Completion.Type == OperationType.Fail)
            return;
        if (writer.Invocation.Function == FunctionName.Enqueue)
        {
            corrections.Remove(writer);
            RemovePopsOfHole(row);
        }

        if (writer.Invocation.Function != FunctionName.Txn)
            return;
        corrections.RemoveSteps(writer, step => !ReadingCalls.IsRead(step) && step[2].Text == canary);
        var (name, element) = (RowName.Of(row).Name, OperationValue.Of(canary));
        foreach (var reader in Log.OperationsOn(row).Where(reader => reader == writer || maySee(reader)))
        {
            corrections.ChangeReads(reader, (key, list) =>
                key == name && list.Items is { } items ? OperationValue.Of([.. items.Remove(element)]) : list);
        }
    }

    /// <summary>
    /// Adds a late-committed list element to the reads of a transaction that should have seen it, ahead of that
    /// transaction's own appends.
    /// </summary>
    public void ShowElement(RowVersion version, string canary, Attempt reader)
    {
        var (name, element) = (RowName.Of(version.Row).Name, OperationValue.Of(canary));
        corrections.ChangeReads(reader, (key, list) =>
        {
            var items = list.Items ?? [];
            if (key != name || !list.IsListOrNil || items.Contains(element))
                return list;
            var earlier = items.Count(item =>
                Log.Versions[item.ToString()].FirstOrDefault()?.Writer.Order < version.Writer.Order);
            return items.Skip(earlier).All(item => Log.WriterOf(item.ToString()) == reader)
                ? OperationValue.Of([.. items.Insert(earlier, element)])
                : list;
        });
    }

    /// <summary>
    /// Removes from the history the pops that returned nil because a list element was lost. The lost element still
    /// counts in the list's length.
    /// </summary>
    public void RemovePopsOfHole(Mutation row)
    {
        var name = RowName.Of(row).Name;
        var pops = corrections.Replay.Requests
            .Where(request => Writes(request, RowFamily.Claim)
                && !corrections.Replay.PartsOf(request).Any(part => Writes(part, RowFamily.ListItem))
                && corrections.Confirm(request))
            .Select(Log.SpanOf)
            .ToList();
        foreach (var attempt in corrections.AcknowledgedOn(row).Where(one => pops.Exists(pop => pop.Overlaps(one))))
        {
            if (attempt.Completion is { Function: FunctionName.Dequeue, Value.IsNil: true })
                corrections.Remove(attempt);
        }

        bool Writes(LoggedRequest request, RowFamily family) =>
            request.Written.Exists(version =>
                RowName.Of(version.Row) is var one && (one.Family, one.Name) == (family, name));
    }
}
