namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>A check of an effect that must be observed for a fault to count as tested.</summary>
/// <param name="ObserveAsync">
/// Performs the check, and may wait for a bounded time. Cancelled when the run's time is up.
/// </param>
internal sealed record Witness(
    WitnessMoment Moment, Func<FaultTrace, CancellationToken, Task<Observation>> ObserveAsync)
{
    public static Witness Of(WitnessMoment moment, Func<FaultTrace, Observation> observe) =>
        new(moment, (trace, _) => Task.FromResult(observe(trace)));
}
