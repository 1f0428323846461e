using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

internal static class RecoveryTimes
{
    /// <summary>Returns a time for each fault that was healed, in the order of their injection.</summary>
    public static ImmutableArray<RecoveryTime> Measure(RunRecord run, Func<Operation, ClientRequest> requestOf)
    {
        var writes = Attempt.Pair(run.History, requestOf).FindAll(attempt => attempt.IsOk && attempt.Request.Writes);
        var faults = Period.Faults(run.Timeline);
        return
        [
            .. from fault in faults
               where fault.End is not null
               let served = writes.Find(write => write.Invocation.Time >= fault.End)?.Completion.Time
               let isDisturbed = faults.Any(other => !(other.End <= fault.End) && !(other.Begin >= served))
               select new RecoveryTime(fault.Name, fault.Begin, (served - fault.End) / 1e9, isDisturbed),
        ];
    }
}
