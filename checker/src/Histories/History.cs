using System.Collections;

namespace Elastickv.Jepsen.Checker.Histories;

/// <summary>The ordered list of client invocations and completions.</summary>
public sealed class History(IReadOnlyList<Operation> operations) : IReadOnlyList<Operation>
{
    public int Count => operations.Count;

    public Operation this[int index] => operations[index];

    public IEnumerator<Operation> GetEnumerator() => operations.GetEnumerator();

    /// <summary>
    /// Returns the first event whose index is at least <c>index</c>, or null. Indices can differ from positions once
    /// events have been inserted.
    /// </summary>
    internal Operation? FindFrom(long index)
    {
        var (low, high) = (0, Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = this[middle].Index < index ? (middle + 1, high) : (low, middle);
        }

        return low < Count ? this[low] : null;
    }

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
