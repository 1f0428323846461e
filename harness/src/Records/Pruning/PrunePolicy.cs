namespace Elastickv.Jepsen.Harness.Records.Pruning;

/// <summary>The retention limits of a store. A run that exceeds any limit is removed.</summary>
internal sealed record PrunePolicy
{
    /// <summary>The maximum age of a run; null for no limit.</summary>
    public TimeSpan? OlderThan { get; init; }

    /// <summary>Removes all but this many of the newest runs.</summary>
    public int? Keep { get; init; }

    /// <summary>The maximum total size of all runs. The oldest are removed first.</summary>
    public long? MaxBytes { get; init; }

    /// <summary>Whether invalid runs, and runs whose verdict is missing or unreadable, may be removed.</summary>
    public bool IncludesInvalid { get; init; }

    public bool IsDryRun { get; init; }
}
