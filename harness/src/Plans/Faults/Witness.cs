namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Something that must be observed for a fault to count as tested.</summary>
/// <param name="Moment">When it looks.</param>
/// <param name="ObserveAsync">Looks, and may wait for a bounded time. Its token is cancelled when the run's time is up.</param>
public sealed record Witness(WitnessMoment Moment, Func<FaultTrace, CancellationToken, Task<Observation>> ObserveAsync)
{
    /// <summary>A witness that needs no answer from a node.</summary>
    public static Witness Of(WitnessMoment moment, Func<FaultTrace, Observation> observe) =>
        new(moment, (trace, _) => Task.FromResult(observe(trace)));
}
