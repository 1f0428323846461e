using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Causes;

/// <summary>Finds acknowledged appends that the last read of their list through every node lacks.</summary>
internal static class LostAppends
{
    /// <summary>Returns the first lost append of each key.</summary>
    /// <param name="history">The history.</param>
    /// <param name="isTrusted">Whether a completed read can show that something is gone, and is not merely stale.</param>
    public static Dictionary<string, Finding> Find(History history, Predicate<Operation> isTrusted)
    {
        var invoked = new Dictionary<int, long>();
        var appends = new List<(Operation Done, string Key, OperationValue Element)>();
        var lastReads = new Dictionary<(string Key, string? Node), (long Invoked, Operation Done, OperationValue List)>();
        foreach (var operation in history.Where(operation => operation.Function == FunctionName.Txn))
        {
            if (operation.Type == OperationType.Invoke)
                invoked[operation.Process] = operation.Index;
            foreach (var step in operation.Type == OperationType.Ok ? Steps(operation) : [])
            {
                if (step[0].Text == FunctionName.Append)
                    appends.Add((operation, $"{step[1]}", step[2]));
                else if (ReadingCalls.IsRead(step) && isTrusted(operation))
                    lastReads[($"{step[1]}", operation.Node)] = (invoked.GetValueOrDefault(operation.Process), operation, step[2]);
            }
        }

        var reads = lastReads.ToLookup(read => read.Key.Key, read => read.Value, StringComparer.Ordinal);
        var lost = new Dictionary<string, Finding>(StringComparer.Ordinal);
        foreach (var (append, key, element) in appends)
        {
            var later = reads[key].Where(read => read.Invoked > append.Index).ToList();
            if (later.Count > 0 && !later.Exists(read => read.List.Items?.Contains(element) == true))
                lost.TryAdd(key, Describe(append, key, later.MaxBy(read => read.Invoked).Done));
        }

        return lost;
    }

    /// <summary>The keys that a transaction touches.</summary>
    public static IEnumerable<string> KeysOf(Operation operation) => Steps(operation).Select(step => $"{step[1]}");

    public static IEnumerable<OperationValue> Steps(Operation operation) =>
        (operation.Value.Items ?? []).Where(step => step.Count == 3);

    private static Finding Describe(Operation append, string key, Operation read) =>
        new(HistoryKinds.LostWrite, $"key {key}: the append acknowledged in #{append.Index} is lost: the last read, #{read.Index}, lacks it.")
        {
            Key = key,
            Variant = FunctionName.Append,
            Time = append.Time,
            Operations = [append.Index, read.Index],
        };
}
