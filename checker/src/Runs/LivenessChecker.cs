using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Causes;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Runs.Requests;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Runs;

/// <summary>
/// Checks that a write through every node is acknowledged within a time limit after <see cref="RunEventKind.Healed"/>.
/// Lacking a running majority is also a violation. The verdict is unknown if the run was not healed or clients did not
/// try long enough.
/// </summary>
/// <param name="limit">How long the cluster may take.</param>
internal sealed class LivenessChecker(TimeSpan limit) : IChecker
{
    private const long NanosecondsPerTick = 100;

    /// <summary>The fraction of the time limit that a node still gets after a late gRPC reconnection.</summary>
    private const double ShareAfterRedial = 0.25;

    public string Name => "live";

    public CheckResult Check(RunRecord run, CancellationToken cancellationToken) => SuiteStalls.Check(run, Check);

    private CheckResult Check(RunRecord run)
    {
        if (run.Timeline.LastOrDefault(e => e.Kind == RunEventKind.Healed) is not { } healed)
            return Unknown(new Finding(CoverageKinds.NotHealed,
                "The run ended before all faults were healed, so liveness was not checked."));
        if (run.Nodes.IsDefaultOrEmpty)
            return Unknown(new Finding(CoverageKinds.NoNodes, "The run lists no nodes that should serve requests."));
        CallTable table;
        try
        {
            table = CallTable.Pair(run.History);
        }
        catch (MalformedHistoryException e)
        {
            return Unknown(new Finding(HistoryKinds.MalformedHistory, e.Message));
        }

        return CheckNodes(table, run, healed, run.Timeline.LastOrDefault(e => e is { Kind: RunEventKind.Note, Name: RunNote.NoMajority }));
    }

    private CheckResult CheckNodes(CallTable table, RunRecord run, RunEvent healing, RunEvent? few)
    {
        var (nodes, healed) = (run.Nodes, healing.Time);
        var deadline = SuiteStalls.FindDeadline(run, healed, limit.Ticks * NanosecondsPerTick);
        var viaLeader = run.Timeline.Any(happened => happened.Data is ClientsSetUp { WritesGoToLeader: true });
        var services = nodes
            .Select(node =>
                viaLeader ? Service.WithoutForwarding(node, table, healed) : Service.Of(node, table, healed))
            .ToList();
        var lost = FindNodesLostBySuite(run);
        var lostQuorum = few is not null && lost.Count > 0 && healing.Nodes.Union(lost, StringComparer.Ordinal).Count() * 2 > nodes.Length;
        var excused = table
            .Where(call => call.InvokeTime >= healed && call.InvokeTime <= deadline && Service.IsWrite(call))
            .GroupBy(call => viaLeader ? null : call.Node, StringComparer.Ordinal)
            .Where(tries => run.ExcusedFailures.ContainsKey(tries.Last().CompleteIndex))
            .Select(tries => tries.Key)
            .ToList();
        var reconnections = services.Exists(service => service.FirstAcknowledged > deadline)
            ? Absences.FindReconnections(run, healed)
            : [];
        var findings = services
            .Where(service => service.FirstAcknowledged > Math.Max(deadline, AfterRedial(service)))
            .Select(service => lostQuorum || lost.Contains(service.Node) ? NotRestored(service, lost)
                : excused.Contains(service.Node) || (viaLeader && excused.Count > 0)
                    ? NotTried(service, $"A known issue kept {service.Node} from acknowledging writes in time.")
                    : Explain(
                        run, service, healed, deadline, AfterRedial(service), few ?? FindStillDown(run, service.Node)))
            .ToImmutableArray();
        var looked = ImmutableSortedDictionary<string, long>.Empty
            .Add("nodes", nodes.Length)
            .Add("tries", services.Sum(service => (long)service.Tries))
            .Add("slowest-ms", services.Where(service => service.Served).Select(service => (service.FirstAcknowledged - healed) / 1_000_000).DefaultIfEmpty(0).Max());
        var verdict = findings.Any(finding => finding.Kind == RunKinds.NotLive) ? Verdict.Invalid : findings.IsEmpty ? Verdict.Valid : Verdict.Unknown;
        return new CheckResult(Name, verdict, findings, looked);

        long AfterRedial(Service service) => reconnections.GetValueOrDefault(service.Node)
            + (long)(limit.Ticks * NanosecondsPerTick * ShareAfterRedial);
    }

    private static RunEvent? FindStillDown(RunRecord run, string node) => run.Timeline.LastOrDefault(entry =>
        entry is { Kind: RunEventKind.Note, Name: RunNote.StillDown } && entry.Nodes.Contains(node));

    private Finding Explain(RunRecord run, Service service, long healed, long deadline, long afterRedial, RunEvent? few)
    {
        var seconds = limit.TotalSeconds.ToString("0.###", CultureInfo.InvariantCulture);
        if (service.Tries == 0)
            return NotTried(service, $"No write was attempted through {service.Node} after all faults were healed.");
        if (!service.Served && few is not null)
            return NotLive(service,
                $"{service.Node} acknowledged no write after all faults were healed: {few.Detail}.");
        if (service.FirstTry >= deadline)
            return NotTried(service, $"No write was attempted through {service.Node} within the {seconds} s limit.");
        if (!service.Served && service.LastTry < deadline)
            return NotTried(service, $"Write attempts through {service.Node} ended before the {seconds} s limit.");
        if (!service.Served && service.LastTry < afterRedial)
            return NotTried(service,
                $"Write attempts through {service.Node} ended while the nodes may still have been waiting to "
                    + "reconnect after a long outage. Shorten the last fault, or wait longer after it.");
        var when = service.Served ? $"the first success came after {(service.FirstAcknowledged - healed) / 1e9:0.0} s" : "none succeeded";
        var outage = NotLive(service,
            $"{service.Node} acknowledged no write within {seconds} s after all faults were healed ({service.Tries} "
                + $"attempts; {when}).");
        return Starvation.Discount(outage, run, healed, deadline);
    }

    /// <summary>
    /// Returns the nodes that stayed down because the suite passed wrong flags, or corrupted a disk and could not
    /// replace it.
    /// </summary>
    private static List<string> FindNodesLostBySuite(RunRecord run) =>
    [
        .. from stops in NodeStops.Of(run).GroupBy(stop => stop.Node, StringComparer.Ordinal)
           let last = stops.Last()
           where last.Kind == NodeStopKind.WrongFlags || NodeStops.HasSpoiltDisk(run, last.Node, last.Event.Time)
           where last.Node is not null && !NodeStops.StartedAfter(run, last.Node, last.Event.Time)
           select last.Node,
    ];

    private static Finding NotRestored(Service service, List<string> lost) =>
        new(
            CoverageKinds.NotRestored,
            $"{service.Node} did not serve requests, but the suite had failed to recover {string.Join(", ", lost)}.")
        { Node = service.Node, IsDoubt = true };

    private static Finding NotTried(Service service, string message) => new(CoverageKinds.NotTried, message) { Node = service.Node, IsDoubt = true };

    private static Finding NotLive(Service service, string message) => new(RunKinds.NotLive, message) { Node = service.Node, Operations = [service.FirstTryIndex] };

    private CheckResult Unknown(Finding finding) => new(Name, Verdict.Unknown, [finding], ImmutableSortedDictionary<string, long>.Empty);
}
