using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Asks whether every Raft group takes writes after healing, and while different nodes lead the groups. The latter is
/// violated if writes fail then, and succeed as soon as one node leads all groups.
/// </summary>
public sealed class ShardChecker : IChecker
{
    public const string Title = "shards";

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
            select new Finding("needs-one-leader", message) { Time = happened.Time },
            .. from happened in run.Timeline
            let outage = happened.Data as GroupsUnavailable
            where outage is not null
            select Explain(outage) with { Time = happened.Time },
        ];
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("probes", probes.Count);
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked)
        {
            NotTested = probes.Count > 0
                ? []
                : [new Untested(UntestedReason.NotApplicable, Name, "the leaders of the groups were not moved apart")],
        };
    }

    private static Finding Explain(GroupsUnavailable outage) => new(
        "not-live",
        string.Create(
            CultureInfo.InvariantCulture,
            $"Group {string.Join(" and ", outage.Groups)} acknowledged no write within {outage.Seconds:0} s after all "
            + $"faults were healed."));
}
