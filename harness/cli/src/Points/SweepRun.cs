using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Checker.Verdicts;
using Elastickv.Jepsen.Harness.Plans.Steps;
using Elastickv.Jepsen.Harness.Records.Campaigns;
using Elastickv.Jepsen.Harness.Records.Points;
using Elastickv.Jepsen.Nemesis.Points;

namespace Elastickv.Jepsen.Cli.Points;

/// <summary>A finished run of the crash sweep, with what its timeline says about points.</summary>
internal sealed class SweepRun(CampaignOutcome outcome, ImmutableArray<RunEvent> timeline)
{
    public const string Prefix = "crash-";

    public CampaignOutcome Outcome => outcome;

    public string Trigger => outcome.Run.Name[Prefix.Length..];

    public ImmutableArray<KillAtPoint> Kills { get; } =
        [.. outcome.Run.Plan.Steps.OfType<FaultBeginStep>().Select(step => step.Fault).OfType<KillAtPoint>()];

    /// <summary>Its violations, known or not.</summary>
    public IEnumerable<Cause> Causes => outcome.HasViolations ? outcome.Judgement!.Causes : [];

    public static CrashMode ModeOf(KillAtPoint kill) =>
        kill.PowerLoss ? CrashMode.PowerLoss : kill.Then is null ? CrashMode.Kill : CrashMode.SecondKill;

    /// <summary>The names of the disk calls that were recorded under a label.</summary>
    public IEnumerable<string> ListDiskCalls(string during) => timeline
        .Select(entry => entry.Data).OfType<DiskCallsExecuted>()
        .Where(calls => calls.During == during)
        .SelectMany(calls => calls.Points);

    /// <summary>The disk calls of the start after the kill at a point.</summary>
    public ImmutableArray<string> ListRecoveryCalls(string point) =>
        FindFrom(point).OfType<DiskCallsExecuted>().FirstOrDefault(calls => calls.During == DiskCallsExecuted.Recovery)
            ?.Points ?? [];

    /// <summary>Whether a node died there in the planned way.</summary>
    public bool HasFired(string point, CrashMode mode) => FindFrom(point).OfType<KilledAtPoint>().ToList() switch
    {
        [] => false,
        [var first, ..] when mode == CrashMode.PowerLoss => first.PowerLost,
        var kills => mode == CrashMode.Kill || kills is [_, { InRecovery: true }, ..],
    };

    /// <summary>Why the fault of a kill did not count.</summary>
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
