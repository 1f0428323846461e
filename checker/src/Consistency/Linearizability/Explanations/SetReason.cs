using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>Says in plain words what is wrong with a set's read, if a single element shows it.</summary>
internal static class SetReason
{
    /// <summary>
    /// Finds an add or remove that ended before the read began, that no opposite call can have followed, and that the
    /// read contradicts. Returns null if there is none.
    /// </summary>
    public static string? Find(Proof proof)
    {
        var (read, whole) = (proof.Core.Full(proof.Culprit), proof.Whole);
        if (!read.IsRead || read.Value.Items is not { } seen)
            return null;
        return (
            from call in Enumerable.Range(0, proof.Core.Count).Select(proof.Core.Full)
            let isAdd = call.Function == FunctionName.Add
            where (isAdd || call.Function == FunctionName.Remove) && call.End < read.Start
                && seen.Contains(call.Value) != isAdd
            where !Enumerable.Range(0, whole.Count).Select(whole.Full).Any(other =>
                other.Function == (isAdd ? FunctionName.Remove : FunctionName.Add) && other.Value == call.Value
                && other.End > call.Start && other.Start < read.End)
            select $"The element {CallText.OfValue(call.Value)} was "
                + (isAdd ? "added, and then missing from a read" : "removed, and then read again")).FirstOrDefault();
    }
}
