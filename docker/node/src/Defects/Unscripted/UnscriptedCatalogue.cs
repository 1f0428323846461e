using System.Collections.Immutable;
using Elastickv.Node.Logging;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// The bugs that have no scenario. They can be planted by name, but are left out of the lists that the node prints.
/// </summary>
internal static class UnscriptedCatalogue
{
    public static ImmutableArray<UnscriptedDefect> Create(NodeLog log) =>
    [
        new SnapshotFailureUnreported(log),
        new HeartbeatCommitsOldTail(log),
        new TransferNeverAborted(log),
        new SnapshotMembershipIgnored(log),
        new TruncationNotReplayed(log),
        new StoreLeftBehindSnapshot(log),
        new SnapshotStaysPending(log),
        new CacheSurvivesSnapshot(log),
        new RewriteRevertsWrite(log),
        new ClearUntilFirstRead(log),
        new NoncesRewoundBySnapshot(log),
        new RewrapCopiesLeaderEpoch(log),
        new SidecarNotTruncated(log),
        new LeaseOnWallClock(log),
        new ForwardRepliesCrossed(log),
    ];
}
