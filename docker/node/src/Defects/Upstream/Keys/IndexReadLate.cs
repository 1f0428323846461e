using Elastickv.Node.Consensus;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: GetSidecarState reads the applied index only after reading the sidecar and reconfirming leadership. The
/// index can then include a key rotation that the returned sidecar lacks.
/// </summary>
internal sealed class IndexReadLate() : Plantable("U-67")
{
    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Admin = seams.Admin with { IndexOfState = ReadAsync } };

    private static async Task<ulong> ReadAsync(IConsensus group, ulong earlier, CancellationToken cancellationToken)
    {
        // A leader that has lost its quorum answers like a follower.
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(TimeSpan.FromMilliseconds(200));
        if (group.Status.IsLeader)
            await ((Task)group.ReadFenceAsync(timeout.Token)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return Math.Max(earlier, group.Status.AppliedIndex);
    }
}
