using Elastickv.Node.Configuration;
using Elastickv.Node.Consensus;
using Elastickv.Node.Consensus.Membership;
using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;

namespace Elastickv.Node.Hosting.Startup;

/// <summary>The options and dependencies for opening a <see cref="GroupEngine"/>.</summary>
internal sealed record EngineSettings
{
    public required NodeOptions Options { get; init; }

    /// <summary>The known members, including this node.</summary>
    public required Members Members { get; init; }

    public required ICommandExecutor Executor { get; init; }

    public required NodeSeams Seams { get; init; }

    public required NodeLog Log { get; init; }

    public required RaftCounters Counters { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>The hybrid logical clock, shared by all groups of the node.</summary>
    public required HybridLogicalClock Clock { get; init; }

    /// <summary>The seeded source of election timeouts and the first proposal id.</summary>
    public required Random Random { get; init; }

    /// <summary>Called on the Raft loop's thread after all pending work; must not block.</summary>
    public Action Settled { get; init; } = () => { };
}
