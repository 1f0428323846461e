namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>Describes a deliberate modification of a stopped node's sidecar.</summary>
/// <param name="Reason">Why its next start must be refused, one of <see cref="Checker.Evidence.StartReason"/>.</param>
/// <param name="Original">The sidecar before the modification.</param>
internal sealed record Tampering(string Reason, byte[] Original)
{
    /// <summary>A description of the modification, if <c>Reason</c> is not specific enough.</summary>
    public string? Detail { get; init; }

    /// <summary>The permissions of the replacement file; null for the required 0600.</summary>
    public UnixFileMode? Mode { get; init; }

    /// <summary>Whether recovery restores the original sidecar instead of rebuilding it.</summary>
    public bool PutsBack { get; init; }

    /// <summary>Whether the suite rebuilds the sidecar without looking at the lost one, as an operator must.</summary>
    public bool ForgetsEpochs { get; init; }
}
