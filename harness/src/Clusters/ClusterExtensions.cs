using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Clusters;

internal static class ClusterExtensions
{
    /// <summary>Unwraps a data key with the key service or either KEK. Returns null if they reject it.</summary>
    public static async Task<byte[]?> UnwrapKeyAsync(this ICluster cluster, ReadOnlyMemory<byte> wrapped) =>
        cluster is KeyServiceCluster served
            ? await served.UnwrapAsync(wrapped)
            : KeyWrap.Unwrap(cluster.Kek.Span, wrapped.Span) ?? KeyWrap.Unwrap(cluster.NextKek.Span, wrapped.Span);
}
