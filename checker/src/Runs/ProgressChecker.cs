using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Asks whether a replica stood still behind its leader after all faults were healed and the leader had committed new
/// writes. A replica that is behind and still moving is only slow.
/// </summary>
public sealed class ProgressChecker : IChecker
{
    public const string Title = "progress";

    /// <summary>Enough to send and install a snapshot on a busy machine.</summary>
    private const double StalledSeconds = 14;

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
               select Explain(happened, replica),
        ];
        var looked = ImmutableSortedDictionary<string, long>.Empty.Add("replicas", replicas.Count);
        return new CheckResult(Name, findings.IsEmpty ? Verdict.Valid : Verdict.Invalid, findings, looked);
    }

    private static Finding Explain(RunEvent happened, ReplicaObserved replica)
    {
        var message = string.Create(
            CultureInfo.InvariantCulture,
            $"{happened.Nodes[0]} stayed at entry {replica.Applied} for {replica.IdleSeconds:0} s after all faults were healed, "
            + $"while its leader had committed entry {replica.Committed}.");
        return new Finding(MechanismCatalogue.ReplicaStalled, message) { Node = happened.Nodes[0], Time = happened.Time };
    }
}
