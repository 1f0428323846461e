using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Defects.Clients;
using Elastickv.Node.Defects.Consensus;
using Elastickv.Node.Defects.Data;
using Elastickv.Node.Defects.Disks;
using Elastickv.Node.Defects.Envelopes;
using Elastickv.Node.Defects.Groups;
using Elastickv.Node.Defects.Leaks;
using Elastickv.Node.Defects.Lifecycle;
using Elastickv.Node.Defects.Nonces;
using Elastickv.Node.Defects.Operators;
using Elastickv.Node.Defects.Promises;
using Elastickv.Node.Defects.Proposals;
using Elastickv.Node.Defects.Registry;
using Elastickv.Node.Defects.Replicas;
using Elastickv.Node.Defects.Resources;
using Elastickv.Node.Defects.Rotation;
using Elastickv.Node.Defects.Snapshots;
using Elastickv.Node.Defects.Start;
using Elastickv.Node.Defects.Unscripted;
using Elastickv.Node.Defects.Upstream;
using Elastickv.Node.Defects.Upstream.Restarts;
using Elastickv.Node.Logging;
using Elastickv.Node.Points;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects;

/// <summary>Lists the defects that have a scenario, most severe first, and plants any defect by name.</summary>
internal static class DefectCatalogue
{
    private const string AllOfUpstream = "upstream";

    public static ImmutableArray<Defect> All { get; } =
    [
        new StaleRead(),
        new AckBeforeCommit(),
        new CommittedWriteRefused(),
        new StorageEnvelopeSkipped(),
        new NewLeaderClear(),
        new LagCheckBlind(),
        new SnapshotKeysIgnored(),
        new SealFailureSwallowed(),
        new DroppedFlagsAccepted(),
        new BarrierStuck(),
        new BarrierLeftShut(),
        new BarrierReopened(),
        new ExchangedKeysAccepted(),
        new CapableWithoutKek(),
        new NewcomerUnchecked(),
        new BareErrors(),
        new NonceCountRestarts(),
        new NonceEpochKept(),
        new RestoreResetsEpoch(),
        new EpochNeedsStorageEnvelope(),
        new NonceCountPerTerm(),
        new NonceNodeMissing(),
        new NonceFactoryDoubled(),
        new NonceRandom(),
        new WriteSkipped(),
        new UnwrapFailureSkipped(),
        new FirstProposalClear(),
        new WrapLostOnRestart(),
        new LeaseEntriesClear(),
        new CutoverOffByOne(),
        new RaftKeyKept(),
        new StorageKeyKept(),
        new RotationNotReplicated(),
        new OldKeyDropped(),
        new RotationForgetsEpoch(),
        new WriterUnregistered(),
        new RetirementReplaySkipped(),
        new KeysInLog(),
        new ValuesInLog(),
        new SpillFile(),
        new RowKeyUnbound(),
        new VersionUnbound(),
        new HeaderUnbound(),
        new DoubleEnvelope(),
        new LogUnsynced(),
        new SidecarUnsynced(),
        new FollowerReads(),
        new ForwardRetried(),
        new MajorityMiscounted(),
        new LearnerCounted(),
        new LeaseOutlivesTransfer(),
        new LogKeptOnConflict(),
        new LostLogForgiven(),
        new SecondBootstrapProposed(),
        new EpochsTrusted(),
        new SnapshotTailDropped(),
        new SnapshotCutoverMissing(),
        new LagUnchecked(),
        new KekUnchecked(),
        new RefusalChangesEpoch(),
        new FutureSidecarAccepted(),
        new SharedSidecarAccepted(),
        new RaftSealedWithStorageKey(),
        new PurposeUnbound(),
        new RotationEndsEncryption(),
        new SidecarIndexDeferred(),
        new SnapshotWritersDropped(),
        new ValueTruncated(),
        new UnopenedReadAsEmpty(),
        new SealedBeforeCutover(),
        new ExecTornApart(),
        new ScriptHalfDone(),
        new AppendRepeated(),
        new ItemTransactionTorn(),
        new BatchHalfWritten(),
        new ConditionCheckSkipped(),
        new GroupSplitOverPartitions(),
        new SecondAppendLost(),
        new OrphanServesReads(),
        new UploadPartsMixedUp(),
        new ConditionCheckedEarly(),
        new MessageComesAgain(),
        new FieldsTornApart(),
        new PoppedItemStays(),
        new IncrementForgotten(),
        new RemovedElementStays(),
        new OldScoreStays(),
        new EntryForgotten(),
        new PageBorderSkipped(),
        new ExpiryIgnored(),
        new LargeValuesClear(),
        new RestoredClear(),
        new ResyncForgetsKeys(),
        new OldValuesForgotten(),
        new RewriteDoneEarly(),
        new RewriteIgnoresRotation(),
        new AbsentMemberSkipped(),
        new AbsentLearnerSkipped(),
        new OnlyLeaderAsked(),
        new SnapshotsForgotten(),
        new OldVersionsSkipped(),
        new RetirementNotStored(),
        new RetiredWritersKept(),
        new OldSidecarKept(),
        new RewrapResetsEpochs(),
        new RewrapUnchecked(),
        new VoteNotStored(),
        new OlderTermCounted(),
        new LeaseInWrongUnits(),
        new ReadBeforeOwnTerm(),
        new AppliedIndexLost(),
        new LogBuffered(),
        new SidecarInPlace(),
        new TornTailTaken(),
        new ForwardedWritesClear(),
        new ResyncDropsEpoch(),
        new KeyIdReused(),
        new SnapshotClear(),
        new ValuesInJournal(),
        new NewLeaderHasty(),
        new CutoverInclusive(),
        new NonceFactoryShared(),
        new SnapshotCutoverZero(),
        new StorageKeyLingers(),
        new RepliesCrossed(),
        new GroupStaysClear(),
        new NoncesPerGroup(),
        new CrossShardTorn(),
        new MarkerNotReadable(),
        new KekKeptOnDisk(),
        new KeyServiceFailsOpen(),
        new RawForwardUnchecked(),
        new LostSidecarAccepted(),
        new BacklogLostInReplay(),
        new FirstSnapshotForgotten(),
        new SnapshotSuccessUnreported(),
        new SubscriberPanic(),
        new RenameToItselfDeletes(),
        new RequestTokenIgnored(),
        new PartitionsUncounted(),
        new FollowerScanRefused(),
        new MemoryLeak(),
        new TaskLeak(),
        new DescriptorLeak(),
        new CutoverStalls(),
        .. PromiseDefects.All,
        .. UpstreamNodeDefects.All.OrderBy(defect => defect.Id, StringComparer.Ordinal),
    ];

    /// <summary>Defects that no scenario finds: a life, a swarm plan, a benchmark or a kill at a point does.</summary>
    public static ImmutableArray<Plantable> Unlisted { get; } =
    [
        new SlowWrites(),
        new GroupAheadOfKeys(),
        new UnknownCommitAborted(),
        new TemporaryStoreKept(),
        new RotationLiftsEpochGuards(),
        .. UpstreamNodeDefects.Past,
        new OneDecryptionFails(1),
        new OneDecryptionFails(20),
    ];

    /// <summary>Returns the node's replaceable components with the named defects planted.</summary>
    /// <param name="names">Names, U-numbers, or <c>upstream</c> for every defect with a U-number.</param>
    /// <param name="log">Where unscripted defects log that they triggered, or null.</param>
    /// <exception cref="UsageException">A name is unknown, or two defects would replace the same part.</exception>
    public static NodeSeams Plant(ImmutableArray<string> names, NodeLog? log = null)
    {
        if (names.IsEmpty)
            return NodeSeams.Correct;
        var unscripted = UnscriptedCatalogue.Create(log ?? new NodeLog(TextWriter.Null, TimeProvider.System));
        return SeamComposer.Compose(names.SelectMany(name => Find(name, unscripted)));
    }

    /// <summary>Prints one tab-separated line per defect: name, id, scenario, checker, summary.</summary>
    public static void Write(TextWriter writer)
    {
        foreach (var defect in All)
            writer.WriteLine(string.Join('\t', defect.Name, defect.Id, defect.FoundBy.Scenario, defect.FoundBy.Checker, defect.Summary));
    }

    private static List<Plantable> Find(string name, ImmutableArray<UnscriptedDefect> unscripted)
    {
        List<Plantable> found =
        [
            .. All.Where(defect => defect.Name == name || IsUpstreamBug(defect, name)),
            .. UpstreamNodeDefects.WithoutScenario.Where(defect =>
                name == AllOfUpstream || defect.Name.Equals(name, StringComparison.OrdinalIgnoreCase)),
            .. UpstreamNodeDefects.AtPoints.Where(defect => (name == AllOfUpstream && EmbeddedTable.Exists)
                || defect.Name.Equals(name, StringComparison.OrdinalIgnoreCase)),
            .. Unlisted.Concat(unscripted).Where(defect => defect.Name == name),
        ];
        return found.Count > 0 ? found : throw new UsageException(
            $"unknown defect \"{name}\"; expected {AllOfUpstream}, a U-number, or one of "
            + string.Join(", ", All.Select(defect => defect.Name)))
        { ShowsUsage = false };
    }

    private static bool IsUpstreamBug(Defect defect, string name) =>
        defect.Id.StartsWith("U-", StringComparison.Ordinal)
        && (name == AllOfUpstream || defect.Id.Equals(name, StringComparison.OrdinalIgnoreCase));
}
