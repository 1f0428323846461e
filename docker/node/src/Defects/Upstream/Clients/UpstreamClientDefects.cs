using System.Collections.Immutable;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>The bugs of the real elastickv in its client protocols. The id of each is its U-number.</summary>
internal static class UpstreamClientDefects
{
    public static ImmutableArray<Defect> All { get; } =
    [
        new ScanPanic(),
        new SubscriberPanic(),
        new ForwardExecutedTwice(),
        new AppendLost(),
        new CommitWithoutLock(),
        new RawGetFromReplica(),
        new FollowerScanRefused(),
        new ErrorsWithoutCode(),
        new RenameToItselfDeletes(),
        NameCountedTwice.Keys(),
        NameCountedTwice.Fields(),
        NameCountedTwice.Members(),
        new ConditionHoldsOnMissing(),
        new RequestTokenIgnored(),
        new CopyStoresNothing(),
        new IndexKeysClear(),
        new PartitionsUncounted(),
        new SegmentIgnored(),
        new NegativeNotSubtracted(),
        new TypeCheckedOnce(),
        new MovedElementLost(),
        new NewKeyReturned(),
    ];
}
