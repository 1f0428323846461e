using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Sidecars;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Nemesis.Keys;

internal static class SidecarKeys
{
    /// <summary>Reads and parses a node's sidecar. Returns null if it is missing or invalid.</summary>
    public static async Task<Sidecar?> ReadAsync(INode node, CancellationToken cancellationToken) =>
        await node.ReadSidecarAsync(cancellationToken) is { } content
            ? SidecarReader.Read(
                new DiskFile(DataPaths.Sidecar, content.Length, () => new MemoryStream(content)), out _)
            : null;

    /// <summary>Checks whether the KEK unwraps none of the sidecar's keys.</summary>
    public static bool IsForeignTo(this Sidecar sidecar, ReadOnlyMemory<byte> kek) => sidecar.OpenedBy(kek).IsEmpty;

    /// <summary>Returns the ids of the sidecar's keys that the KEK unwraps.</summary>
    public static ImmutableArray<uint> OpenedBy(this Sidecar sidecar, ReadOnlyMemory<byte> kek) =>
        [.. sidecar.Keys.Where(key => KeyWrap.Unwrap(kek.Span, key.Value.Wrapped.Span) is not null).Select(key => key.Key)];
}
