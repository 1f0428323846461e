using System.Collections.Immutable;
using Elastickv.Node.Defects.Upstream.Clients;
using Elastickv.Node.Defects.Upstream.Crashes;
using Elastickv.Node.Defects.Upstream.Fixed;
using Elastickv.Node.Defects.Upstream.Keys;
using Elastickv.Node.Defects.Upstream.Leaders;
using Elastickv.Node.Defects.Upstream.Restarts;
using Elastickv.Node.Defects.Upstream.Transactions;

namespace Elastickv.Node.Defects.Upstream;

/// <summary>
/// The bugs of the real elastickv in its restarts, leadership and keys. The id of each is its U-number.
/// </summary>
internal static class UpstreamNodeDefects
{
    public static ImmutableArray<Defect> All { get; } =
    [
        new CompactedLogRefused(),
        new EntriesReplayed(),
        new EpochRowRequired(),
        new LeaseFromReceipt(),
        new BarrierKeptAfterFailure(),
        new DoubleBootstrap(),
        new SnapshotSkipsKeys(),
        new LostSidecarAccepted(),
        new BootstrapUnchecked(),
        new SidecarPathDropped(),
        new RefusalRaisesEpoch(),
        new NewcomerWithoutKeys(),
        new FirstSnapshotForgotten(),
        new OneLeaderRequired(),
        new BacklogLostInReplay(),
        new SnapshotSuccessUnreported(),
        new EncryptsBeforeRegistering(),
        new DoubleRotation(),
        new IndexZeroUnchecked(),
        new OldRegistrationRetried(),
        new RestoreRefused(),
        new LeaseKeptInTransfer(),
        new CapableWithoutFlag(),
        new HaltingCallsProposed(),
        new LoggedCutoverUnchecked(),
        new CollidingMembersUnchecked(),
    ];

    /// <summary>
    /// Bugs of elastickv that reproduce reliably only with a kill at an instrumented point. Each is named by its issue
    /// id, such as <c>U-87</c>.
    /// </summary>
    public static ImmutableArray<Plantable> AtPoints { get; } =
        [new GuardBeforeStoreRecovery(), new StoreAheadOfLog(), new TemporaryStoreKept(), new EmptyLogNotFounded()];

    /// <summary>Bugs that elastickv has fixed. Each shows only in a life, such as a window.</summary>
    public static ImmutableArray<Plantable> Past { get; } =
    [
        new RewritesUnregistered(),
        new LockPerPort(),
        new RegistryNotAsked(),
        new StartupRotationFails(),
        new RegistrationPassesBarrier(),
        new StatusBeforeFence(),
        new LeaderTrusted(),
        new ScanSkipsLookalikes(),
        new ResumeSkipsBatch(),
        new OldVersionsGetNewest(),
        new OldVersionsUncounted(),
    ];

    /// <summary>Each takes the place of the bug that it names, and does harm in the state that it opens.</summary>
    public static ImmutableArray<Plantable> HarmfulFixes { get; } =
        [new CompactedGapSkipped(), new RotationLiftsEpochGuards()];

    /// <summary>
    /// Bugs of elastickv that no scenario reproduces reliably. Each is named by its issue id, such as <c>U-67</c>.
    /// </summary>
    public static ImmutableArray<Plantable> WithoutScenario { get; } =
    [
        new TimestampsCollide(),
        new LateExit(),
        new BucketConflicts(),
        new UnregisteredLeader(),
        new LocksResolvedLate(),
        new ScriptReadsUnchecked(),
        new SealedGapUnchecked(),
        new KeysUnbound(),
        new ChunksDeletedInDoubt(),
        new OtherGroupUnlocked(),
        new IndexReadLate(),
        new ConflictHidden(),
        new LockHidden(),
        new MessagesOrderedById(),
        new SetOutlivesSetex(),
        new LongerNameSkipped(),
        new FencesIgnored(),
        new AbsentKeyUnlisted(),
    ];
}
