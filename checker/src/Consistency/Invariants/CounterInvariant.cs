using Elastickv.Jepsen.Checker.Consistency.Linearizability.Models;
using Elastickv.Jepsen.Checker.Consistency.Linearizability.Origins;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Checks that every observed counter value lies within the bounds set by definite and possible additions.
/// </summary>
internal sealed class CounterInvariant(long initial = 0) : IInvariant
{
    private static readonly CounterModel Model = new();

    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var bounds = new Dictionary<string, CounterBounds>(StringComparer.Ordinal);
        foreach (var call in table)
        {
            if (!Model.Accepts(call))
                observations.NotInModel(call, $"the counter model does not support the operation {CallText.Of(call)}.");
            else if (call.Outcome != OperationType.Fail)
                BoundsOf(bounds, call).Add(call);
        }

        cancellationToken.ThrowIfCancellationRequested();
        foreach (var call in table)
        {
            if (call.IsOk && Model.Accepts(call) && Model.IsObservation(call))
                Check(call, BoundsOf(bounds, call), table, observations);
        }
    }

    private static void Check(in Call call, CounterBounds bounds, CallTable table, Observations observations)
    {
        observations.Reads++;
        if (bounds.CanExplain(call))
            return;
        var (least, most) = bounds.Of(call);
        observations.Violation(
            HistoryKinds.OutOfBounds,
            $"{CallText.Of(call)} saw an impossible count: the counter can only have been between {least} and {most}.",
            observations.HasViolations ? [call] : Proof(table, call, least, most));
    }

    /// <summary>
    /// Returns an out-of-bounds read with the fewest completed changes that prove it too low or too high.
    /// </summary>
    private static Call[] Proof(CallTable table, Call read, long least, long most)
    {
        var seen = read.Value.Integer ?? 0;
        var isLow = seen < least;
        var before = table.Where(call => call.IsOk && call.Precedes(read) && string.Equals(call.Key, read.Key, StringComparison.Ordinal) && (isLow ? Amount(call) > 0 : Amount(call) < 0))
            .OrderByDescending(call => Math.Abs(Amount(call)))
            .ToList();

        // Start from the bound without the definite changes, and add them until the read falls outside.
        var rest = (isLow ? least : most) - before.Sum(Amount);
        var proof = new List<Call>();
        while (proof.Count < before.Count && (isLow ? rest <= seen : rest >= seen))
        {
            rest += Amount(before[proof.Count]);
            proof.Add(before[proof.Count]);
        }

        return [.. proof, read];
    }

    private static long Amount(Call call) => call.Function switch
    {
        FunctionName.Incr => 1,
        FunctionName.Add => call.Value.Integer ?? 0,
        _ => 0,
    };

    private CounterBounds BoundsOf(Dictionary<string, CounterBounds> bounds, in Call call)
    {
        if (!bounds.TryGetValue(call.Key ?? "", out var found))
            bounds.Add(call.Key ?? "", found = new CounterBounds(initial));
        return found;
    }
}
