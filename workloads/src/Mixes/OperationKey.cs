using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// Gets the key that assigns an operation to a workload: its own, or the first key of its transaction.
/// </summary>
internal static class OperationKey
{
    public static string? Of(string? key, OperationValue value) => key ?? (value.Count > 0 && value[0].Count > 1 ? value[0][1].Text : null);
}
