using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Cli.Tools.Audits;

internal sealed record AuditRequest
{
    /// <summary>A folder in which to find the nodes' disks, which come before <see cref="Disks"/>.</summary>
    public string? Folder { get; init; }

    /// <summary>Folders, archives and files of nodes, in the order of the command line.</summary>
    public required ImmutableArray<NodePath> Disks { get; init; }

    /// <summary>The running node processes whose deleted but still open files are also read.</summary>
    public required ImmutableArray<NodePath> Processes { get; init; }

    /// <summary>The KEK file, or the URI of <see cref="KeyService"/>.</summary>
    public required string Kek { get; init; }

    /// <summary>The service that unwraps the data keys; null if a KEK file is used.</summary>
    public KeyServiceClient? KeyService { get; init; }

    /// <summary>Sidecar paths relative to each node's disk, for disks with several candidates.</summary>
    public ImmutableArray<NodePath> Sidecars { get; init; } = [];

    /// <summary>Whether a cleartext value in process logs or dumps is a violation.</summary>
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
