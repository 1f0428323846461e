using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Scenarios;
using Elastickv.Jepsen.Nemesis.Scenarios;

namespace Elastickv.Jepsen.Nemesis;

/// <summary>Every scenario, in the order in which they are listed.</summary>
internal static class ScenarioCatalogue
{
    public static ImmutableArray<Scenario> All { get; } =
    [
        new RolloutQuiet(),
        new RestartAfterEntry(),
        new RestartAfterBootstrap(),
        new RestartAfterRotation(),
        new RollingRestartEachPhase(),
        new PowerLossEachStep(),
        new KilledAtEachStep(),
        new RollingUpgrade(),
        new CompactionThenRestart(),
        new FollowerMissesBootstrap(),
        new FollowerMissesRotation(),
        new FollowerMissesCutover(),
        new MemberReplaced(),
        new LearnerJoinsLate(),
        new NewLeaderAfterCutover(),
        new LeaderFlipsInCutover(),
        new LeaderLeadsTwice(),
        new CutoverCutShort(),
        new ClockJumpLeader(),
        new IdleAfterCutover(),
        new ForwardedWrites(),
        new DuplicateForward(),
        new StaleLeader(),
        new WipedSidecar(),
        new OlderSidecar(),
        new SidecarMatrix(),
        new KekMatrix(),
        new FlagsDropped(),
        new AdminAbuse(),
        new LargeAndOddValues(),
        new TtlThroughRollout(),
        new IncapableJoins(),
        new ListsScriptsExpiry(),
        new RedisStructures(),
        new DynamoItems(),
        new S3Objects(),
        new SqsMessages(),
        new RedisCommands(),
        new DynamoRequests(),
        new BulkOperations(),
        .. DenseRun.All,
        new RingPartition(),
        new S3Requests(),
        new RewrapKek(),
        new RewriteAndRetire(),
        new KeyOperationsMissed(),
        new PowerLossEachOperation(),
        new DamagedDisk(),
        new DiskRestored(),
        new LeaderLeftAlone(),
        new LeaseOutslept(),
        new SlowSuccession(),
        new TornLog(),
        new WipedAfterRestart(),
        new CutoverInherited(),
        new RogueClients(),
        new LearnerCrashes(),
        new KillInBacklog(),
        new SnapshotOvertaken(),
        new RaftWindows(),
        new UnregisteredEpoch(),
        new DoubleRotation(),
        new RotationOvertakesRegistration(),
        new ShardedRollout(),
        new CoordinatorKilled(),
        new LeadersApart(),
        new BuildUpgrade(),
        new RestoreFromBackup(),
        new RestoreFromSnapshot(),
        new KeyServiceFails(),
        new RawKvForwarding(),
        new ReadableKeys(),
        new Leaks(),
        new Soak(),
        new RolloutGuards(),
        new StartGuards(),
        new EditedFiles(),
        new OperatorCommands(),
        new HaltingCalls(),
        new RaftBeforeStorage(),
        new PromotionMissed(),
        new FlagSubsets(),
        new ConcurrentOperators(hasGroups: false),
        new ConcurrentOperators(hasGroups: true),
        new LargeStore(),
        new StalledDisk(),
        new StalledGroup(),
        new KeyServiceStates(),
    ];

    /// <summary>The scenarios that a campaign runs by default.</summary>
    public static ImmutableArray<Scenario> Usual { get; } = All.RemoveAll(scenario =>
        scenario is Soak or LargeStore or StalledDisk or StalledGroup or KeyServiceStates or RestoreFromSnapshot);

    /// <summary>
    /// Returns the named scenario with a custom duration, or null if its duration is not configurable.
    /// </summary>
    public static Scenario? WithLength(string name, TimeSpan length) =>
        new Soak(length) is var soak && soak.Name == name ? soak : null;
}
