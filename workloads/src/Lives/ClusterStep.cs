using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Records.Twins;

namespace Elastickv.Jepsen.Workloads.Lives;

/// <summary>
/// Something that a scripted test does to its cluster. The rows of admin tables and the steps of lives both parse into
/// these records, and <c>StepInterpreter</c> has one case for each.
/// </summary>
/// <remarks>Nodes and groups count from 1. A step that names no node strikes the last one, the subject.</remarks>
internal abstract record ClusterStep
{
    /// <summary>Starts a new cluster of voters in which n1 leads every group.</summary>
    public sealed record Found(int Nodes, int Groups) : ClusterStep;

    /// <summary>Takes steps of the rollout as a run does, with retries.</summary>
    public sealed record Rollout(ImmutableArray<string> Actions) : ClusterStep;

    /// <summary>Calls any gRPC method with JSON.</summary>
    public sealed record Call(string Method, string Json, int Node, int Group) : ClusterStep;

    public sealed record Sleep(TimeSpan Duration) : ClusterStep;

    public sealed record Measure(MeasurementKind Kind) : ClusterStep;

    public sealed record Transfer(int Node, int Group) : ClusterStep;

    /// <summary>Kills one node, and restarts it on its own files unless <c>Change</c> is null.</summary>
    public sealed record Bounce(int Node, StartChange? Change, bool Wipes) : ClusterStep;

    /// <summary>
    /// Kills every node, and starts them from the copies of their files. The change is the subject's.
    /// </summary>
    public sealed record Restart(StartChange Change) : ClusterStep
    {
        public DiskEdit? Edit { get; init; }

        /// <summary>Whether the other nodes stay down.</summary>
        public bool IsAlone { get; init; }

        public bool AddsGroup { get; init; }

        /// <summary>Whether it has the flags of the start before it.</summary>
        public bool Retries { get; init; }

        /// <summary>Whether the last damage to the files is first undone.</summary>
        public bool Repairs { get; init; }
    }

    /// <summary>Kills every node, so that the next steps change the copies of their files.</summary>
    public sealed record Stop : ClusterStep;

    /// <summary>Changes the subject's files, whether it runs or not.</summary>
    public sealed record Damage(DiskEdit Edit) : ClusterStep;

    /// <summary>Does nothing itself. The writes and waits that end each step are all that happens.</summary>
    public sealed record Idle : ClusterStep;

    public sealed record KillFollower : ClusterStep;

    /// <summary>Promotes the follower, and makes it the leader.</summary>
    /// <param name="During">The calls that it gets while it is held in its startup rotation.</param>
    public sealed record Lead(ImmutableArray<KeyCall> During) : ClusterStep;

    /// <summary>Removes the follower, starts it anew with an empty disk, and adds it.</summary>
    /// <param name="Id">Its new id; null for its first one.</param>
    /// <param name="IsMisnamed">Whether it is added under its first id all the same.</param>
    public sealed record Join(string? Id, bool IsMisnamed = false) : ClusterStep;

    public sealed record Snapshot : ClusterStep;

    public sealed record Rewrite : ClusterStep;

    /// <summary>Writes more rows than one batch of a rewrite holds.</summary>
    public sealed record Fill : ClusterStep;

    /// <summary>Writes every kind of row in every protocol.</summary>
    public sealed record FillAll : ClusterStep;

    /// <summary>Sends an accepted key change again.</summary>
    public sealed record Repeat : ClusterStep
    {
        /// <summary>The kind of call whose last one is sent; null for the last bootstrap or rotation.</summary>
        public KeyVerb? Verb { get; init; }

        /// <summary>Whether a rotation's key gets an unused id.</summary>
        public bool TakesNewId { get; init; }
    }

    /// <summary>Sends a second call while the first waits for the paused follower.</summary>
    public sealed record Overlap(KeyCall First, KeyCall Second, bool Cancels) : ClusterStep;

    /// <summary>Holds an operation open, takes another step meanwhile, and releases it.</summary>
    /// <param name="Operation">A <see cref="KeyCall"/> or a <see cref="RestartFollower"/>.</param>
    public sealed record Window(Hold Hold, ClusterStep Operation, ClusterStep Intruder) : ClusterStep
    {
        /// <summary>Whether the operation's deadline passes before the intruder comes.</summary>
        public bool Expires { get; init; }

        /// <summary>Whether the leader has yet to register under a new storage key when the operation begins.</summary>
        public bool IsUnregistered { get; init; }
    }

    /// <summary>Kills the follower, and starts it on its own files while the other voters run.</summary>
    /// <param name="Rotates">Whether it gets <c>--encryption-rotate-on-startup</c>, and then the leadership.</param>
    public sealed record RestartFollower(bool Rotates = false) : ClusterStep;

    /// <summary>Intrudes on a window by killing the leader and starting it again.</summary>
    public sealed record KillLeader : ClusterStep;

    /// <summary>The same, but the window stays open until it has been elected again and asked for its keys.</summary>
    public sealed record Reelect : ClusterStep;

    /// <summary>Intrudes on a window with all the requests that cannot disturb each other.</summary>
    public sealed record Clients : ClusterStep;

    /// <summary>Takes a start or a call together with something else, such as damage to the sidecar.</summary>
    public abstract record Hindered(ClusterStep Inner) : ClusterStep;

    /// <summary>Takes a step while the disk of the sidecar is full.</summary>
    public sealed record NoSpace(ClusterStep Inner) : Hindered(Inner);

    /// <summary>Takes a step, and interferes with one of the node's reads of its sidecar meanwhile.</summary>
    /// <param name="Second">A call that is sent while that read is held.</param>
    public sealed record TrapRead(ReadAim Aim, ReadTrap Trap, ClusterStep Inner, KeyCall? Second) : Hindered(Inner);
}
