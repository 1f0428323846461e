using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <summary>An idle node's resource usage at a checkpoint, comparable across the checkpoints of a run.</summary>
[EventType("resources-measured")]
internal sealed record ResourcesMeasured(ResourceUse Use) : EventData
{
    /// <summary>Whether the suite told the node to serve profiles, so that their absence is a failure.</summary>
    public bool PprofEnabled { get; init; }

    /// <summary>The estimated part of the heap that is Pebble's block cache and memtables.</summary>
    public long CacheBytes { get; init; }

    /// <summary>The stacks with the most goroutines.</summary>
    public ImmutableArray<ProfileStack> GoroutineStacks { get; init; } = [];

    /// <summary>The stacks that allocated the most live memory.</summary>
    public ImmutableArray<ProfileStack> HeapStacks { get; init; } = [];

    /// <summary>The folder, within the run, of the profiles for <c>go tool pprof</c>; null if there are none.</summary>
    public string? Profiles { get; init; }

    public override string Describe()
    {
        (long? Amount, string Unit)[] parts =
        [
            (Use.Descriptors, "descriptors"), (Use.Threads, "threads"), (Use.Goroutines, "goroutines"),
            (Use.HeapBytes / 1024, "KiB of live heap"),
        ];
        return string.Join(", ", from part in parts where part.Amount is not null select $"{part.Amount} {part.Unit}");
    }
}
