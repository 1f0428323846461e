using System.Collections.Immutable;

namespace Elastickv.Jepsen.Checker.Evidence.Events;

/// <param name="Reason">Why it is not ready, for a person.</param>
internal sealed record SetupResult(SetupStatus Status, string? Reason = null)
{
    public static SetupResult Ready { get; } = new(SetupStatus.Ready);

    /// <summary>Optional commands that the node reported as unsupported. The workload runs without them.</summary>
    public ImmutableArray<string> MissingCommands { get; init; } = [];

    /// <summary>Optional commands that the plan avoids. The workload runs without them.</summary>
    public ImmutableArray<string> AvoidedCommands { get; init; } = [];
}
