using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Linearizability.Explanations;

/// <summary>
/// Finds the shortest non-linearizable prefix of a history by binary search, since linearizability is prefix-closed.
/// </summary>
internal sealed class PrefixFinder(Func<Partition, Verdict> decide, Func<Call, bool> isReadOnly)
{
    /// <summary>
    /// Returns the position of the first completion that breaks linearizability, or an upper bound if some prefix could
    /// not be decided.
    /// </summary>
    /// <param name="likely">A completion position to try first.</param>
    public (int End, bool IsExact) FindEnd(Partition partition, int likely)
    {
        var ends = Ends(partition);
        int low = 0, high = ends.Length - 1;
        if (Array.BinarySearch(ends, likely) is >= 0 and var hint && decide(Cut(partition, likely)) == Verdict.Invalid)
            high = hint;
        while (low < high)
        {
            var middle = (low + high) / 2;
            var verdict = decide(Cut(partition, ends[middle]));
            if (verdict == Verdict.Unknown)
                return (ends[high], false);
            if (verdict == Verdict.Invalid)
                high = middle;
            else
                low = middle + 1;
        }

        return (ends[low], true);
    }

    /// <summary>
    /// Returns the prefix up to and including a position. Calls that complete later become indeterminate.
    /// </summary>
    public Partition Cut(Partition partition, int end)
    {
        var calls = new List<PartitionCall>();
        foreach (ref readonly var call in partition.Calls)
        {
            if (call.Start > end)
                break;
            calls.Add(call.End <= end ? call : call.Unfinished());
        }

        var cut = partition.With(calls.ToArray());
        return cut.With(calls.Where((call, i) => call.IsOk || !isReadOnly(cut.Full(i))).ToArray());
    }

    private static int[] Ends(Partition partition)
    {
        var ends = new List<int>();
        foreach (ref readonly var call in partition.Calls)
        {
            if (call.IsOk)
                ends.Add(call.End);
        }

        ends.Sort();
        return [.. ends];
    }
}
