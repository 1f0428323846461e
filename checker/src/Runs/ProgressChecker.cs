using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that no replica stays stalled behind its leader after healing; one that still advances is only slow. It also
/// checks that caught-up replicas list the same members, and that no leader commits without a quorum.
/// </summary>
internal sealed class ProgressChecker : IChecker
{
    public const string Title = "progress";

    /// <summary>
    /// The idle time after which a lagging replica counts as stalled, enough to install a snapshot on a busy machine.
    /// </summary>
    private const double StalledSeconds = 14;

    /// <summary>
    /// The seconds without progress after which a replica is assumed never to have heard from its leader. The suite
    /// gives up on other stalled replicas sooner.
    /// </summary>
    private const double UnreachedSeconds = 55;

    public string Name => Title;

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken)
    {
        var replicas = run.Timeline.Where(happened => happened.Data is ReplicaObserved).ToList();
        ImmutableArray<Finding> findings =
        [
            .. from happened in replicas
               let replica = (ReplicaObserved)happened.Data!
               where replica.Applied < replica.Committed && replica.IdleSeconds >= StalledSeconds
               where !NodeStops.HasSpoiltDisk(run, happened.Nodes[0], happened.Time)
               select CheckMajority(run, happened, replica) ?? CheckRedial(run, happened, replica)
                   ?? Explain(happened, replica),
            .. replicas.GroupBy(happened => PlaceOf((ReplicaObserved)happened.Data!)).SelectMany(CompareMembers),
            .. run.Timeline.Select(CheckQuorum).OfType<Finding>(),
            .. run.Timeline.Select(CheckStepDown).OfType<Finding>(),
        ];
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("replicas", replicas.Count);
        var verdict = findings.IsEmpty ? Verdict.Valid
            : findings.All(finding => finding.IsDoubt) ? Verdict.Unknown
            : Verdict.Invalid;
        return new CheckResult(Name, verdict, findings, looked);
    }

    /// <summary>
    /// Returns an inconclusive finding unless a majority was running during the first <c>StalledSeconds</c> (14 s) of
    /// the replica's stall. The rest of the stall is not examined.
    /// </summary>
    private static Finding? CheckMajority(RunRecord run, RunEvent entry, ReplicaObserved replica)
    {
        var (node, idleSince) = (entry.Nodes[0], entry.Time - (long)(replica.IdleSeconds * 1e9));
        if (NodeDuties.Of(run).HadMajority(idleSince, idleSince + (long)(StalledSeconds * 1e9)))
            return null;
        var message = $"{node} did not catch up{replica.InGroup}, but a majority of the nodes was not running.";
        return new Finding(CoverageKinds.NotCaughtUp, message) { Node = node, Time = entry.Time, IsDoubt = true };
    }

    /// <summary>
    /// Returns an inconclusive finding if the leader's reconnect backoff may explain the stall; otherwise null.
    /// </summary>
    private static Finding? CheckRedial(RunRecord run, RunEvent entry, ReplicaObserved replica)
    {
        var node = entry.Nodes[0];
        if (replica.IdleSeconds < UnreachedSeconds
            || !Absences.FindReconnections(run, entry.Time).TryGetValue(node, out var reconnected)
            || (entry.Time - reconnected) / 1e9 >= StalledSeconds)
            return null;
        var message = $"{node} did not catch up{replica.InGroup}, but its leader may still have been waiting to "
            + "reconnect after a long outage. Shorten that fault, or wait longer after it.";
        return new Finding(CoverageKinds.NotCaughtUp, message) { Node = node, Time = entry.Time, IsDoubt = true };
    }

    private static (int? Group, ulong Committed) PlaceOf(ReplicaObserved replica) => (replica.Group, replica.Committed);

    /// <summary>
    /// Reports the replicas whose member list differs from the most common one at the same commit index.
    /// </summary>
    private static IEnumerable<Finding> CompareMembers(IEnumerable<RunEvent> replicas)
    {
        var lists = replicas.GroupBy(happened => ((ReplicaObserved)happened.Data!).Members, StringComparer.Ordinal)
            .Where(same => same.Key is not null)
            .OrderByDescending(same => same.Count())
            .ToList();
        return from odd in lists.Skip(1)
               from happened in odd
               let message = $"{happened.Nodes[0]} lists the members {odd.Key}, but {lists[0].First().Nodes[0]} lists {lists[0].Key}, "
                   + $"although both have applied the whole log{((ReplicaObserved)happened.Data!).InGroup}."
               select new Finding(RunKinds.MembersDiffer, message) { Node = happened.Nodes[0], Time = happened.Time };
    }

    private static Finding Explain(RunEvent happened, ReplicaObserved replica)
    {
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"{happened.Nodes[0]} stayed at entry {replica.Applied} for {replica.IdleSeconds:0} s after all faults were healed, "
            + $"while its leader had committed entry {replica.Committed}{replica.InGroup}.");
        if (replica.Snapshot > 1 && replica.Applied == replica.Snapshot)
            message += " It has applied nothing since its snapshot.";
        return new Finding(RunKinds.ReplicaStalled, message)
        {
            Node = happened.Nodes[0],
            Time = happened.Time,
        };
    }

    private static Finding? CheckQuorum(RunEvent entry) =>
        entry is { Data: QuorumObserved seen, Nodes: [var node] }
        && seen.Logged.Count(logged => logged >= seen.Committed) * 2 <= seen.Logged.Length
            ? new Finding(
                RunKinds.CommittedWithoutQuorum, $"{node} {seen.Describe()}.")
            { Node = node, Time = entry.Time }
            : null;

    private static Finding? CheckStepDown(RunEvent entry) =>
        entry is { Data: RemovedMemberLeads seen, Nodes: [var node] }
            ? new Finding(RunKinds.RemovedMemberLeads, $"{node} {seen.Describe()}.") { Node = node, Time = entry.Time }
            : null;
}
