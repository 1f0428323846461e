using Elastickv.Jepsen.Harness.Plans.Faults;

namespace Elastickv.Jepsen.Harness.Plans.Steps;

/// <summary>Starts a feature that the suite does not know. If that fails, the run is inconclusive.</summary>
internal abstract record ActionStep : Step
{
    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(60);

    /// <summary>A node, named as the target of a fault; null for the leader.</summary>
    public string? Target { get; init; }

    public TimeSpan? Timeout { get; init; }

    /// <summary>Whether an error is a legal outcome, as it can be during a fault.</summary>
    public bool MayFail { get; init; }

    internal string Node => Target ?? FaultTarget.Leader;

    internal TimeSpan Limit => Timeout ?? DefaultTimeout;

    /// <summary>What it does, for people.</summary>
    internal abstract string Title { get; }
}
