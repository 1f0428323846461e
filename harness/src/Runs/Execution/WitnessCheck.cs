using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Runs.Logs;

namespace Elastickv.Jepsen.Harness.Runs.Execution;

/// <summary>Verifies that one fault had its intended effects. Create it immediately before injection.</summary>
internal sealed class WitnessCheck
{
    private readonly Timeline _timeline;
    private readonly FaultTrace _trace;
    private readonly ImmutableArray<Witness> _witnesses;
    private readonly List<Observation> _observations = [];

    public WitnessCheck(FaultScene scene, Fault fault, Timeline timeline)
    {
        _timeline = timeline;
        _trace = new FaultTrace(scene, fault);
        _witnesses = fault.Witnesses();
        timeline.Recorded += _trace.Add;
    }

    public Fault Fault => _trace.Fault;

    /// <summary>The event with which the fault reported having no effect; null if there is none.</summary>
    private FaultSkipped? Skipped => _trace.Events
        .Where(happened => happened is { Kind: RunEventKind.Note, Name: RunNote.FaultWithoutEffect })
        .Where(happened => happened.Nodes.Any(Fault.Nodes.Contains))
        .Select(happened => happened.Data).OfType<FaultSkipped>()
        .FirstOrDefault(skipped => skipped.Fault == Fault.Name);

    private Observation? Miss => _observations.Find(observation => observation.Outcome != FaultOutcome.Witnessed);

    /// <summary>
    /// Runs the effect checks for one stage, unless the fault was skipped or an earlier check failed.
    /// </summary>
    public async Task ObserveAsync(WitnessMoment moment, CancellationToken hurry)
    {
        foreach (var witness in _witnesses.Where(witness => witness.Moment == moment))
        {
            if (Skipped is not null || Miss is not null)
                return;
            try
            {
                _observations.Add(await witness.ObserveAsync(_trace, hurry));
            }
            catch (OperationCanceledException) when (hurry.IsCancellationRequested)
            {
                _observations.Add(Observation.Missing("it was healed before its effect could be observed"));
            }
        }
    }

    /// <summary>Unsubscribes from the timeline and returns whether the fault counts as tested.</summary>
    public FaultWitnessed Finish(string step)
    {
        _timeline.Recorded -= _trace.Add;
        if (Skipped is { } skipped)
            return new FaultWitnessed(step, FaultOutcome.NotReached, skipped.Reason);
        if (Miss is { } miss)
            return new FaultWitnessed(step, miss.Outcome, miss.Evidence);
        if (_witnesses.IsEmpty)
            return new FaultWitnessed(step, FaultOutcome.NotReached, "the fault declares no witness");
        if (_observations.Count < _witnesses.Length)
            return new FaultWitnessed(step, FaultOutcome.NotReached, "its injection was interrupted");
        return new FaultWitnessed(step, FaultOutcome.Witnessed, string.Join("; ", _observations.Select(seen => seen.Evidence)))
        {
            Caveat = _observations.Select(seen => seen.Caveat).FirstOrDefault(caveat => caveat is not null),
        };
    }
}
