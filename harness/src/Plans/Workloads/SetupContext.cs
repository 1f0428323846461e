using System.Collections.Immutable;
using Elastickv.Jepsen.Harness.Clusters;

namespace Elastickv.Jepsen.Harness.Plans.Workloads;

/// <summary>The node and restrictions with which workloads are set up.</summary>
/// <param name="Node">The leader, or a running node if there is none.</param>
internal sealed record SetupContext(INode Node)
{
    /// <summary>The protocols whose address flag the build lacks: <c>dynamodb</c>, <c>s3</c>, <c>sqs</c>.</summary>
    public ImmutableHashSet<string> MissingProtocols { get; init; } = [];

    /// <summary>Commands that must not be sent.</summary>
    public ImmutableHashSet<string> AvoidedCommands { get; init; } = [];

    /// <summary>How long the setup of one workload may take, retries included.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(10);
}
