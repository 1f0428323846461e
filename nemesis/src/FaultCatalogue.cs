using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Nemesis.Faults;

namespace Elastickv.Jepsen.Nemesis;

/// <summary>Every fault, in the order in which they are listed and, where all are wanted, planned.</summary>
public static class FaultCatalogue
{
    public static ImmutableArray<Fault> All { get; } =
    [
        new Kill(),
        new Restart(),
        new Pause(),
        new PartitionHalves(),
        new PartitionLeader(),
        new PartitionOneWay(),
        new WipeSidecar(),
        new RollbackSidecar(),
        new SlowLink(),
        new NarrowLink { BytesPerSecond = 10_000 },
        new Reset(),
        new TransferLeader(),
        new TransferBack(),
        new PacketLoss(),
        new PacketDuplication(),
        new CrashLoop(),
        new KillAll(),
        new PowerLoss(),
        new SnapshotLag(),
        new ReplaceMember(),
        new RenameMember(),
        new Learner(),
        new Upgrade(),
        new ForgedSidecar(),
        new WrongKek(),
        new DroppedFlags(),
        new RogueClient(),
        new ClockJump(),
        new ClockStrobe(),
        new ClockDrift(),
        new Idle(),
        new AdminTwice(),
        new AdminMisdirected(),
        new AdminCutShort(),
        new AdminForged(),
        new AdminRandom { Calls = 100 },
        new IncapableMember(),
        new IncapableNewcomer(),
        new NewKek(),
        new AdminEarly(),
        new DiskRollback(),
        new Corrupt(),
        new DiskFull(),
        new SlowDisk(),
        new KillAtStep(),
        new TornWrite(),
        new WriteError(),
        new KillCatchingUp(),
        new MakeLeader(),
        new ScatterLeaders(),
        new SplitRange(),
        new UpgradeNode(),
        new RollbackNode(),
        new RotateOnStartup(),
        new ColdRestore(),
        new KeyServiceOutage(),
    ];
}
