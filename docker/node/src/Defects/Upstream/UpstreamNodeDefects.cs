using System.Collections.Immutable;
using Elastickv.Node.Defects.Upstream.Crashes;
using Elastickv.Node.Defects.Upstream.Fixed;
using Elastickv.Node.Defects.Upstream.Keys;
using Elastickv.Node.Defects.Upstream.Leaders;
using Elastickv.Node.Defects.Upstream.Requests;
using Elastickv.Node.Defects.Upstream.Restarts;

namespace Elastickv.Node.Defects.Upstream;

/// <summary>The open bugs of the real elastickv that the stand-in imitates. The id of each is its U-number.</summary>
internal static class UpstreamNodeDefects
{
    public static ImmutableArray<Defect> All { get; } =
    [
        new EntriesReplayed(),
        new EpochRowRequired(),
        new BarrierKeptAfterFailure(),
        new DoubleBootstrap(),
        new SnapshotSkipsKeys(),
        new BootstrapUnchecked(),
        new SidecarPathDropped(),
        new RefusalRaisesEpoch(),
        new NewcomerWithoutKeys(),
        new OneLeaderRequired(),
        new EncryptsBeforeRegistering(),
        new DoubleRotation(),
        new OldRegistrationRetried(),
        new RestoreRefused(),
        new CapableWithoutFlag(),
        new HaltingCallsProposed(),
        new CopyStoresNothing(),
        new IndexKeysClear(),
    ];

    /// <summary>
    /// Bugs of elastickv that reproduce reliably only with a kill at an instrumented point. Each is named by its issue
    /// id, such as <c>U-85</c>.
    /// </summary>
    public static ImmutableArray<Plantable> AtPoints { get; } =
        [new GuardBeforeStoreRecovery(), new EmptyLogNotFounded()];

    /// <summary>Bugs that elastickv has fixed. Each shows only in a life, such as a window.</summary>
    public static ImmutableArray<Plantable> Past { get; } =
    [
        new RewritesUnregistered(),
        new LockPerPort(),
        new RegistrationPassesBarrier(),
        new StatusBeforeFence(),
        new LeaderTrusted(),
        new ScanSkipsLookalikes(),
        new ResumeSkipsBatch(),
        new OldVersionsGetNewest(),
        new OldVersionsUncounted(),
    ];

    /// <summary>
    /// Bugs of elastickv that no scenario reproduces reliably. Each is named by its issue id, such as <c>U-67</c>.
    /// </summary>
    public static ImmutableArray<Plantable> WithoutScenario { get; } =
    [
        new SidecarLostAfterSnapshot(),
        new StoreRebuiltWithoutWrites(),
        new IndexZeroUnchecked(),
        new UnregisteredLeader(),
        new CollidingMemberOmitted(),
        new IndexReadLate(),
        new OldKeyRotatedIn(),
        new LeaseBehindCutover(),
        new OutageHaltsRotation(),
        new StartupRotationGivenUp(),
        new SignalEndsRegistration(),
        new RepeatMovesCheckpoint(),
        new SnapshotOvertakesKey(),
        new ReplayRepeatsNonces(),
        new EveryKeyUnwrapped(),
    ];
}
