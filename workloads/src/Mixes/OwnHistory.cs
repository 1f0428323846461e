using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>Takes the operations of one workload out of the history of several.</summary>
internal static class OwnHistory
{
    /// <param name="letter">
    /// The first letter of the workload's keys. Completions are matched by process, since they may lack a key.
    /// </param>
    public static History Of(History history, char letter)
    {
        var own = new List<Operation>();
        var open = new HashSet<int>();
        foreach (var operation in history)
        {
            var isOwn = operation.Type == OperationType.Invoke
                ? OperationKey.Of(operation.Key, operation.Value)?[0] == letter && open.Add(operation.Process)
                : open.Remove(operation.Process);
            if (isOwn)
                own.Add(operation);
        }

        return new History(own);
    }
}
