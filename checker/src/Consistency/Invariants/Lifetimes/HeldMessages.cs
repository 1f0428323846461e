using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants.Lifetimes;

/// <summary>
/// Checks that each received queue message stays hidden from other consumers for its visibility timeout.
/// </summary>
/// <param name="clocksUntil">The time of the first clock fault, in nanoseconds of the run; null if unknown.</param>
internal sealed class HeldMessages(long? clocksUntil) : IInvariant
{
    private static readonly long Hidden = (long)MessageVisibility.Promised.TotalNanoseconds - TouchedClocks.Tolerance;

    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var clocks = new NodeClocks(table, clocksUntil);
        var receipts = new Dictionary<(string? Queue, OperationValue Message), List<Call>>();
        foreach (var call in table.Where(call => call is { Function: FunctionName.Receive or FunctionName.Drain, IsOk: true }))
        {
            if (!clocks.AreReliableFor(call))
            {
                clocks.Skip(observations);
                continue;
            }

            observations.Reads++;
            if (call.Function is FunctionName.Drain || call.Value.IsNil)
                continue;
            observations.Count("received");
            if (!receipts.TryGetValue((call.Key, call.Value), out var earlier))
                receipts.Add((call.Key, call.Value), earlier = []);
            foreach (var one in earlier)
                Compare(one, call, observations);
            earlier.Add(call);
        }

        if (observations.HasViolations)
            FindUnknown(table, observations);
        clocks.ReportInconclusive(observations);
    }

    /// <summary>
    /// Reports two receipts of one message if even their largest possible time gap is within the visibility timeout.
    /// </summary>
    private static void Compare(in Call one, in Call other, Observations observations)
    {
        if (Math.Max(other.CompleteTime - one.InvokeTime, one.CompleteTime - other.InvokeTime) >= Hidden)
            return;
        var message =
            $"queue {one.Key}: {CallText.Of(one)} and {CallText.Of(other)} received the same message within its "
                + $"visibility timeout of {MessageVisibility.Promised.TotalSeconds} s.";
        observations.Violation(HistoryKinds.DeliveredTwice, message, one, other);
    }

    /// <summary>Records unsupported operations, since they may have made a message visible again.</summary>
    private static void FindUnknown(CallTable table, Observations observations)
    {
        foreach (var call in table)
        {
            if (call.Function is not (FunctionName.Send or FunctionName.Receive or FunctionName.Delete or FunctionName.Drain))
                observations.NotInModel(call, $"the queue model does not support the operation {CallText.Of(call)}.");
        }
    }
}
