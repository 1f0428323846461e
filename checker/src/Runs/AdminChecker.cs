using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that every forbidden admin call was refused (spec §7.2, H-04, H-05), since an accepted one enters the log and
/// replicas must apply it or halt. A run without such calls is valid, and an unimplemented call counts as unsupported.
/// </summary>
internal sealed class AdminChecker : IChecker
{
    public string Name => "admin";

    /// <summary>Returns the counter name for a fault's admin calls that were refused for a relevant reason.</summary>
    public static string RefusedCount(string fault) => $"{fault}-refused";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var calls = run.Timeline.Where(happened => happened.Kind == RunEventKind.ForbiddenCall).ToList();
        var faults = Period.Faults(run.Timeline);
        var accepted = calls.Where(call => call.Data is AdminReplied { Result: AdminResult.Accepted })
            .Where(call => !EarlyCalls.IsHarmless(run, call, faults))
            .Select(call => Explain(call, faults))
            .ToImmutableArray();
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("forbidden-calls", calls.Count)
            .Add("refused", calls.Count(call => call.Data is AdminReplied { Result: AdminResult.Refused } && !IsUnimplemented(call)));
        looked = looked.AddRange(
            from call in calls
            let fault = FindFault(call, faults)
            where fault is not null && IsRefusedOnItsMerits(call, fault)
            group call by fault into same
            select KeyValuePair.Create(RefusedCount(same.Key), same.LongCount()));
        return new CheckResult(Name, accepted.IsEmpty ? Verdict.Valid : Verdict.Invalid, accepted, looked)
        {
            NotTested = [.. calls.Where(IsUnimplemented).Select(call => Unsupported(call, faults)).Distinct()],
        };
    }

    /// <summary>
    /// Checks whether an admin call was refused for the reason under test. A call deliberately sent to a follower must
    /// get "not leader"; other calls must get a different error.
    /// </summary>
    private static bool IsRefusedOnItsMerits(RunEvent call, string fault) =>
        call.Data is AdminReplied { Result: AdminResult.Refused, Message: { } reason }
        && !IsUnimplemented(call)
        && reason.Contains(ErrorTexts.NotLeader, StringComparison.OrdinalIgnoreCase) == (fault == "admin-misdirected");

    private static bool IsUnimplemented(RunEvent call) => call.Data is AdminReplied { Status: "Unimplemented" };

    private static Untested Unsupported(RunEvent call, ImmutableArray<Period> faults) => new(
        UntestedReason.Unsupported,
        FindFault(call, faults) ?? "admin",
        $"the node replied with Unimplemented to {call.Name}");

    /// <summary>The fault that made a call. Faults of other kinds may be active at the same time.</summary>
    private static string? FindFault(RunEvent call, ImmutableArray<Period> faults) =>
        faults.LastOrDefault(fault => fault.Covers(call.Time) && fault.Does(FaultActions.CallsAdmin))?.Name;

    private static Finding Explain(RunEvent call, ImmutableArray<Period> faults)
    {
        var node = call.Nodes.FirstOrDefault();
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"{node} accepted an admin call at {call.Time / 1e9:0.0} s that it should have refused: {call.Name}.");
        return new Finding(
            RunKinds.Accepted, message)
        { Node = node, Time = call.Time, Variant = FindFault(call, faults) };
    }
}
