using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

/// <summary>What the user asked to be judged.</summary>
internal sealed record AuditRequest
{
    /// <summary>Folders, archives and files of nodes, in the order of the command line.</summary>
    public required ImmutableArray<NodePath> Disks { get; init; }

    /// <summary>Processes that still run, for the files that they deleted and hold open.</summary>
    public required ImmutableArray<NodePath> Processes { get; init; }

    /// <summary>The KEK file, or the URI of <see cref="KeyService"/>.</summary>
    public required string Kek { get; init; }

    /// <summary>Null for a KEK file.</summary>
    public KeyServiceClient? KeyService { get; init; }

    /// <summary>Where the sidecars lie below the disks, for nodes whose disk has several files that may be it.</summary>
    public ImmutableArray<NodePath> Sidecars { get; init; } = [];

    /// <summary>Whether logs and dumps of processes may hold no value either.</summary>
    public bool OutputIsInScope { get; init; } = true;

    public string? Canaries { get; init; }

    public bool HasPartialCanaries { get; init; }

    public string? Timeline { get; init; }

    public bool Json { get; init; }

    /// <summary>The time for reading and checking together; null for no limit.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>The size to which one archive may unpack; null for the default of its compression.</summary>
    public long? UnpackedBytes { get; init; }

    /// <summary>The memory that the process may take; null for no limit.</summary>
    public long? MemoryBytes { get; init; }
}
