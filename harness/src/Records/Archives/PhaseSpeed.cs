namespace Elastickv.Jepsen.Harness.Records.Archives;

/// <summary>The outcome counts and latencies of one operation type in one phase of a run.</summary>
/// <param name="Phase">A phase of the rollout, <see cref="PhaseSpeeds.Before"/> or <see cref="PhaseSpeeds.After"/>.</param>
/// <param name="Seconds">How long the phase took.</param>
internal sealed record PhaseSpeed(string Phase, string Function, double Seconds)
{
    public required long Ok { get; init; }

    public required long Failed { get; init; }

    public required long Info { get; init; }

    /// <summary>The median latency of successful operations in milliseconds; null if none succeeded.</summary>
    public double? Median { get; init; }

    public double? Percentile95 { get; init; }

    public double? Percentile99 { get; init; }

    public double? Maximum { get; init; }
}
