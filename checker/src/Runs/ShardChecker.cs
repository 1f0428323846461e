using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Runs.Requests;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that every Raft group accepts writes after healing, and that writes do not depend on one node leading all
/// groups.
/// </summary>
internal sealed class ShardChecker : IChecker
{
    public const string Title = "shards";

    /// <summary>The time allowed after the latest possible gRPC reconnection, in nanoseconds.</summary>
    private const long AfterRedial = 5_000_000_000;

    public string Name => Title;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var probes = run.Timeline.Where(happened => happened.Data is GroupsProbed).ToList();
        ImmutableArray<Finding> findings =
        [
            .. from happened in probes
            let probe = (GroupsProbed)happened.Data!
            where !probe.Refused.IsEmpty && probe.ServedTogether == true
            let message = string.Create(
                CultureInfo.InvariantCulture,
                $"Writes to group {string.Join(" and ", probe.Refused)} failed at {happened.Time / 1e9:0.0} s, while every group had a "
                + $"leader but not the same one. They succeeded once one node led all groups.")
            select CheckRedial(run, happened) ?? new Finding(RunKinds.NeedsOneLeader, message) { Time = happened.Time },
            .. from happened in run.Timeline
            let outage = happened.Data as GroupsUnavailable
            where outage is not null
            let began = happened.Time - (long)(outage.Seconds * 1e9)
            select CheckRedial(run, happened)
                ?? Starvation.Discount(Explain(outage), run, began, happened.Time) with { Time = happened.Time },
        ];
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("probes", probes.Count);
        var verdict = findings.IsEmpty ? Verdict.Valid
            : findings.All(finding => finding.IsDoubt) ? Verdict.Unknown
            : Verdict.Invalid;
        return new CheckResult(Name, verdict, findings, looked)
        {
            NotTested = probes.Count > 0
                ? []
                : [new Untested(UntestedReason.NotApplicable, Name, "the leaders of the groups were not moved apart")],
        };
    }

    /// <summary>
    /// Returns an inconclusive finding if test writes after healing may have failed because nodes were still
    /// reconnecting; otherwise null. Replies from other Raft groups prove nothing, since each group has its own
    /// connections.
    /// </summary>
    private static Finding? CheckRedial(RunRecord run, RunEvent probe)
    {
        if (!run.Timeline.Any(entry => entry.Kind == RunEventKind.Healed && entry.Time <= probe.Time))
            return null;
        var leadership = new Leadership(run.Timeline).InGroup(id: null);
        if (!Absences.FindReconnections(run, probe.Time, successes: [])
            .Any(node => node.Value + AfterRedial > probe.Time && leadership.MayLead(node.Key, probe.Time)))
            return null;
        const string Message = "Writes to a Raft group failed while its nodes may still have been waiting to "
            + "reconnect after a long outage. Shorten the last fault, or wait longer after it.";
        return new Finding(CoverageKinds.NotTried, Message) { Time = probe.Time, IsDoubt = true };
    }

    private static Finding Explain(GroupsUnavailable outage) => new(
        RunKinds.NotLive,
        string.Create(
            CultureInfo.InvariantCulture,
            $"Group {string.Join(" and ", outage.Groups)} acknowledged no write within {outage.Seconds:0} s after all "
            + $"faults were healed."));
}
