namespace Elastickv.Jepsen.Harness.Plans.Faults;

/// <summary>The properties of a fault that affect plan generation and execution.</summary>
[Flags]
internal enum FaultTraits
{
    None = 0,

    /// <summary>The targets' processes end, and start again when the fault is healed.</summary>
    Stops = 1 << 0,

    /// <summary>The fault ends and restarts a process.</summary>
    Restarts = 1 << 1,

    /// <summary>The targets cannot take part in Raft while the fault is active.</summary>
    Disables = 1 << 2,

    /// <summary>The targets lose their disks and rejoin.</summary>
    Wipes = 1 << 3,

    /// <summary>The targets receive a snapshot after healing.</summary>
    ForcesSnapshot = 1 << 4,

    TransfersLeadership = 1 << 5,

    /// <summary>The fault makes a node rotate the data keys itself.</summary>
    RotatesKeys = 1 << 6,

    /// <summary>The effect depends on timing, so observing it once per plan suffices.</summary>
    Sporadic = 1 << 7,

    /// <summary>Generators use the fault only if the user names it.</summary>
    OnlyByName = 1 << 8,

    /// <summary>
    /// Only swarm plans choose the fault, so that existing seeds keep producing the same classic plans.
    /// </summary>
    SwarmOnly = 1 << 9,

    /// <summary>The fault needs a healthy cluster with no other active fault.</summary>
    RunsAlone = 1 << 10,

    /// <summary>The fault makes admin calls. Implied for the <c>admin</c> group.</summary>
    CallsAdmin = 1 << 11,

    /// <summary>Writes to the targets' disks fail, everywhere or in the description's failing place.</summary>
    FailsWrites = 1 << 12,

    /// <summary>The partition is partial, so the targets can still disrupt other nodes.</summary>
    CutsSomeLinks = 1 << 13,

    /// <summary>Swarm plans choose the fault last, so that a seed's other faults stay the same.</summary>
    DrawnLast = 1 << 14,

    /// <summary>Writes to the targets' disks block.</summary>
    StallsDisks = 1 << 15,

    /// <summary>The targets' processes are frozen until the fault is healed.</summary>
    Pauses = 1 << 16,

    /// <summary>
    /// The fault edits a stopped node's files. The disk is not captured, as checkers would blame the node.
    /// </summary>
    ForgesFiles = 1 << 17,

    /// <summary>Each node must have a file system of its own, whose power can be cut.</summary>
    NeedsVolumes = 1 << 18,

    /// <summary>The fault moves the Raft groups' leaders to different nodes.</summary>
    ScattersLeaders = 1 << 19,

    /// <summary>The fault may perform a rollout step ahead of the plan.</summary>
    MayTakeStep = 1 << 20,

    /// <summary>The fault needs encryption. Implied if it must follow a rollout step.</summary>
    NeedsEncryption = 1 << 21,

    /// <summary>The fault needs a KEK file instead of a key service.</summary>
    NeedsKekFile = 1 << 22,

    /// <summary>
    /// A random plan that avoids known issues must still apply the fault to the leader at least once.
    /// </summary>
    Essential = 1 << 23,

    /// <summary>Plans with automatically chosen faults include this one after encryption is enabled.</summary>
    DueAfterCutover = 1 << 24,

    /// <summary>Every plan with automatically chosen faults includes this one.</summary>
    InEveryPlan = 1 << 25,

    /// <summary>
    /// The targets stay running and connected, so the fault is allowed even where a rule excludes all.
    /// </summary>
    Harmless = 1 << 26,

    /// <summary>Requests must still succeed during the fault. Implied for the <c>clients</c> group.</summary>
    ExpectsService = 1 << 27,

    /// <summary>The fault changes a node's build. The catalogue has first the upgrade, then the rollback.</summary>
    UpgradesNode = 1 << 28,

    /// <summary>
    /// The fault has never been seen to work on elastickv, so only a nightly injects it without being asked to.
    /// </summary>
    Nightly = 1 << 29,

    /// <summary>The fault needs a transaction that spans Raft groups, to strike between its phases.</summary>
    InterruptsCommits = 1 << 30,
}
