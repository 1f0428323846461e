using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Finds transactions whose appends did not all take effect equally often.</summary>
internal static class TornTransactions
{
    /// <summary>
    /// Returns the keys of transactions whose appends did not all take effect equally often, judged by the last read of
    /// each key.
    /// </summary>
    public static HashSet<string> FindKeys(History history)
    {
        var lastReads = new Dictionary<string, (long Invoked, OperationValue List)>(StringComparer.Ordinal);
        var invocations = new Dictionary<int, Operation>();
        var writes = new List<(long Ended, List<OperationValue> Appends)>();
        foreach (var operation in history.Where(operation => operation.Function == FunctionName.Txn))
        {
            if (operation.Type == OperationType.Invoke)
                invocations[operation.Process] = operation;
            else if (invocations.Remove(operation.Process, out var invocation))
                Complete(invocation, operation);
        }

        return writes
            .Where(write => write.Appends.Select(step => Count(step, write.Ended)).OfType<int>().Distinct().Count() > 1)
            .SelectMany(write => write.Appends, (_, step) => $"{step[1]}")
            .ToHashSet(StringComparer.Ordinal);

        void Complete(Operation invocation, Operation completion)
        {
            var appends = LostAppends.Steps(invocation).Where(step => step[0].Text == FunctionName.Append);
            writes.Add((completion.Index, [.. appends]));
            if (completion.Type != OperationType.Ok)
                return;
            foreach (var read in LostAppends.Steps(completion).Where(ReadingCalls.IsRead))
                lastReads[$"{read[1]}"] = (invocation.Index, read[2]);
        }

        // Null if the key was not read afterwards.
        int? Count(OperationValue append, long ended) =>
            lastReads.TryGetValue($"{append[1]}", out var read) && read.Invoked > ended
                ? (read.List.Items ?? []).Count(append[2].Equals)
                : null;
    }
}
