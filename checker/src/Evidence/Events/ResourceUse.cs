namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>A sample of a node's resource usage. Unavailable measurements are null.</summary>
internal sealed record ResourceUse
{
    /// <summary>The CPU time since the process started.</summary>
    public double? CpuSeconds { get; init; }

    public long? ResidentBytes { get; init; }

    public long? Descriptors { get; init; }

    public long? Threads { get; init; }

    /// <summary>The total length of the files in the data directory.</summary>
    public long? DiskBytes { get; init; }

    public long? Goroutines { get; init; }

    /// <summary>The heap right after a garbage collection.</summary>
    public long? HeapBytes { get; init; }
}
