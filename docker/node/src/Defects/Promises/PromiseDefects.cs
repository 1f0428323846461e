using System.Collections.Immutable;

namespace Elastickv.Node.Defects.Promises;

/// <summary>Defects that each violate one design guarantee, and show only when a test targets it.</summary>
internal static class PromiseDefects
{
    public static ImmutableArray<Defect> All { get; } =
    [
        new CutoverUnchecked(),
        new CutoverIgnoresLearners(),
        new CapabilitiesCached(),
        new PartialFlagsMutate(),
        new PromotionUnchecked(),
        new StaleMemberIndex(),
        new LearnerNeverVotes(),
        new LearnersForgotten(),
        new KekUriIgnored(),
        new StartupRotationSkipped(),
        new WideEpochTruncated(),
        new RepliesOmitOldKeys(),
        new LogEntriesForgotten(),
        new DecryptFailuresUncounted(),
        new ClearedStateServed(),
        new CompressedValueCut(),
        new WriteBudgetIgnored(),
        new RewrapSkipsOldKeys(),
        new EpochWraps(),
        new SnapshotCutoverUnchecked(),
        new LoggedCutoverUnchecked(),
        new CollidingIdUnchecked(),
        new CollidingMembersUnchecked(),
        new UnknownSnapshotDiscarded(),
        new SecondKekIgnored(),
        new RefusalExitsZero(),
    ];
}
