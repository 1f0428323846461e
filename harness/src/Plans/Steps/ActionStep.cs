using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>
/// A user-defined step that exercises a feature through a gRPC call or a program. An unexpected failure makes the run
/// inconclusive.
/// </summary>
internal abstract record ActionStep : Step
{
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(60);

    /// <summary>The node to act on, in fault target syntax; null for the leader.</summary>
    public string? Target { get; init; }

    public TimeSpan? Timeout { get; init; }

    /// <summary>Whether an error is a legal outcome, as it can be during a fault.</summary>
    public bool MayFail { get; init; }

    internal string Node => Target ?? FaultTarget.Leader;

    internal TimeSpan Limit => Timeout ?? DefaultTimeout;

    internal abstract string Title { get; }
}
