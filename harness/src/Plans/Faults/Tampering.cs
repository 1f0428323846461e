namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>What was done to a stopped node's sidecar.</summary>
/// <param name="Reason">Why its next start must be refused, one of <see cref="Checker.Evidence.StartReason"/>.</param>
/// <param name="Original">The sidecar that it had.</param>
public sealed record Tampering(string Reason, byte[] Original)
{
    /// <summary>What exactly was done, where the reason leaves it open.</summary>
    public string? Detail { get; init; }

    /// <summary>Who may read and write what it has instead; null for the node alone, as it must be.</summary>
    public UnixFileMode? Mode { get; init; }

    /// <summary>Whether the node gets back what it had, instead of having its sidecar rebuilt.</summary>
    public bool PutsBack { get; init; }

    /// <summary>Whether the suite rebuilds the sidecar without looking at the lost one, as an operator must.</summary>
    public bool ForgetsEpochs { get; init; }
}
