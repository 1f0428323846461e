namespace Elastickv.Jepsen.Harness.Records.Pruning;

/// <summary>Which runs are removed from a store. A run that exceeds any one limit goes.</summary>
public sealed record PrunePolicy
{
    /// <summary>Removes runs that began longer ago.</summary>
    public TimeSpan? OlderThan { get; init; }

    /// <summary>Removes all but this many of the newest runs.</summary>
    public int? Keep { get; init; }

    /// <summary>Removes the oldest runs until the runs together are no larger.</summary>
    public long? MaxBytes { get; init; }

    /// <summary>Whether invalid runs, and runs whose verdict is missing or unreadable, may be removed.</summary>
    public bool IncludesInvalid { get; init; }

    /// <summary>Whether to decide only, and remove nothing.</summary>
    public bool IsDryRun { get; init; }
}
