using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Leftovers;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Nemesis.Points;

namespace Elastickv.Jepsen.Cli.Jobs.Points;

/// <summary>A finished crash-sweep run, with the kills and disk calls recorded in its timeline.</summary>
internal sealed class SweepRun(CampaignOutcome outcome, ImmutableArray<RunEvent> timeline)
{
    public const string Prefix = "crash-";

    public CampaignOutcome Outcome => outcome;

    public string Trigger => outcome.Run.Name[Prefix.Length..];

    public ImmutableArray<KillAtPoint> Kills { get; } =
        [.. outcome.Run.Plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault).OfType<KillAtPoint>()];

    /// <summary>The causes of the run's violations, including known issues.</summary>
    public IEnumerable<Cause> Causes => outcome.HasViolations ? outcome.Judgement!.Causes : [];

    public static CrashMode ModeOf(KillAtPoint kill) =>
        kill.PowerLoss ? CrashMode.PowerLoss : kill.Then is null ? CrashMode.Kill : CrashMode.SecondKill;

    /// <summary>The names of the disk calls that were recorded under a label.</summary>
    public IEnumerable<string> ListDiskCalls(string during) => timeline
        .Select(entry => entry.Data).OfType<DiskCallsExecuted>()
        .Where(calls => calls.During == during)
        .SelectMany(calls => calls.Points);

    /// <summary>Returns the disk calls made during recovery from the kill at a point.</summary>
    public ImmutableArray<string> ListRecoveryCalls(string point) =>
        FindFrom(point).OfType<DiskCallsExecuted>().FirstOrDefault(calls => calls.During == DiskCallsExecuted.Recovery)
            ?.Points ?? [];

    /// <summary>Checks whether a node was killed at the point in the given mode.</summary>
    public bool HasFired(string point, CrashMode mode) => FindFrom(point).OfType<KilledAtPoint>().ToList() switch
    {
        [] => false,
        [var first, ..] when mode == CrashMode.PowerLoss => first.PowerLost,
        var kills => mode == CrashMode.Kill || kills is [_, { InRecovery: true }, ..],
    };

    /// <summary>
    /// Returns the crash points that led to a failure. Only stopped nodes and leftover temporary files can be traced to
    /// one crash.
    /// </summary>
    public IEnumerable<string> Blame(Cause cause) =>
        from finding in outcome.Judgement!.Results.SelectMany(result => result.Violations)
        where (finding.Kind, finding.Variant) == (cause.First.Kind, cause.First.Variant)
        where finding.Is(RunKinds.Leftover) || MechanismCatalogue.Of(finding.Kind).Scope == MechanismScope.Node
        // The sidecar's folder is not listed at a kill.
        where finding.Variant != TemporaryPath.Sidecar
        let kill = timeline.LastOrDefault(entry => entry.Data is KilledAtPoint { InRecovery: false }
            && entry.Time <= finding.Time && entry.Nodes[0] == finding.Node)
        where kill is not null
        select ((KilledAtPoint)kill.Data!).Point.Name;

    /// <summary>Describes the small temporary files that the run left on disk; null if none.</summary>
    public string? DescribeScratch()
    {
        var names = outcome.Judgement!.Results.SelectMany(result => result.Looked.Keys)
            .Where(name => name.StartsWith(LeftoverChecker.Scratch, StringComparison.Ordinal))
            .Select(name => name[LeftoverChecker.Scratch.Length..]).ToList();
        return names.Count == 0 ? null : $"its run left {string.Join(", ", names)} behind";
    }

    /// <summary>Explains why a planned kill did not take effect.</summary>
    public string ExplainMiss(string point)
    {
        var step =
            outcome.Run.Plan.Steps.OfType<FaultBeginStep>().First(one => (one.Fault as KillAtPoint)?.At == point);
        var result =
            timeline.Select(entry => entry.Data).OfType<FaultWitnessed>().LastOrDefault(one => one.Step == step.Id);
        return result?.Outcome switch
        {
            null => "the run ended before it",
            FaultOutcome.Witnessed => "only the kill itself happened",
            FaultOutcome.NotReached => "the node did not execute it again",
            _ => result.Evidence,
        };
    }

    /// <summary>The events of the node that was first killed at a point, from that kill on.</summary>
    private IEnumerable<EventData?> FindFrom(string point)
    {
        var rest = timeline
            .SkipWhile(entry => entry.Data is not KilledAtPoint { InRecovery: false } kill || kill.Point.Name != point)
            .ToList();
        return rest.Where(entry => entry.Nodes.SequenceEqual(rest[0].Nodes)).Select(entry => entry.Data);
    }
}
