using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Consistency.Invariants;

/// <summary>
/// Counts outcomes per operation type, and checks that each type succeeded at least once (Jepsen's stats).
/// </summary>
internal sealed class OperationStatistics : IInvariant
{
    public void Judge(CallTable table, Observations observations, CancellationToken cancellationToken)
    {
        var samples = new SortedDictionary<string, Call>(StringComparer.Ordinal);
        foreach (var call in table)
        {
            observations.Count($"{call.Function}-{Outcome(call)}");
            observations.Reads += call.IsOk ? 1 : 0;
            if (!samples.TryGetValue(call.Function, out var sample) || (call.IsOk && !sample.IsOk))
                samples[call.Function] = call;
        }

        foreach (var (function, sample) in samples.Where(entry => !entry.Value.IsOk))
            observations.Violation(HistoryKinds.NeverSucceeded,
                $"No {function} succeeded; the first attempt was {CallText.Of(sample)}.", sample);
    }

    private static string Outcome(in Call call) => call.Outcome switch
    {
        OperationType.Ok => "ok",
        OperationType.Fail => "fail",
        _ => "info",
    };
}
