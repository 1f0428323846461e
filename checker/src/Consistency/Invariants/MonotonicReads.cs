using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>Checks that the values that each process reads from a key never decrease.</summary>
internal sealed class MonotonicReads : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var highest = new Dictionary<(int Process, string? Key), int>();
        for (var i = 0; i < table.Count; i++)
        {
            var call = table[i];
            if (!call.IsOk || !call.IsRead)
                continue;
            if (call.Value.Integer is not { } seen)
            {
                Foreign(observations, call);
                continue;
            }

            observations.Reads++;
            var place = (call.Process, call.Key);
            if (highest.TryGetValue(place, out var before) && table[before].Value.Integer > seen)
                WentBack(observations, table[before], call);
            else
                highest[place] = i;
        }
    }

    private static void WentBack(Observations observations, in Call before, in Call read) =>
        observations.Violation(HistoryKinds.WentBack,
            $"non-monotonic read: process {read.Process} saw {before.Value} in {CallText.Of(before)}, and then a "
                + $"smaller value in {CallText.Of(read)}.",
            before, read);

    private static void Foreign(Observations observations, in Call call)
    {
        if (!call.Value.IsNil)
            observations.Inconclusive(HistoryKinds.NotInModel, $"{CallText.Of(call)} is not a read of a number.");
    }
}
