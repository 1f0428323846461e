using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>The builds and settings of a performance comparison.</summary>
/// <param name="Base">The build to compare it with; null to compare it with itself without encryption.</param>
internal sealed record CostRequest(RunSubject Node, RunSubject? Base, Overrides Setup)
{
    public const int DefaultClients = 8;
    public static readonly TimeSpan DefaultDuration = TimeSpan.FromSeconds(100);
    public static readonly TimeSpan MaxDuration = TimeSpan.FromHours(1);

    public TimeSpan Duration { get; init; } = DefaultDuration;

    /// <summary>Whether the measurement may stop early if no budget is likely to be exceeded.</summary>
    public bool MayEndEarly { get; init; }

    public int Clients { get; init; } = DefaultClients;

    public int ValueBytes { get; init; } = 1024;

    public ImmutableArray<CostMeasure> Measures { get; init; } =
        Base is null ? CostMeasure.Defaults : CostMeasure.ForChanges;

    /// <summary>
    /// The candidate's settings. Snapshots are rare, because they would disturb the other cluster's measurement.
    /// </summary>
    public PlanSettings Settings => Setup.ApplyTo(RandomPlans.Defaults with { SnapshotCount = 200_000 });

    /// <summary>
    /// The baseline's settings. Without a base build, encryption is off. With one, any planted defect is removed,
    /// because the defect simulates the change under test.
    /// </summary>
    public PlanSettings BaselineSettings =>
        Base is null ? Settings with { Unencrypted = true } : Settings with { Defect = null };

    public CostReport BeginReport() => Base is null
        ? new(CostReport.Clear, "encrypted", DateTimeOffset.UtcNow) { Commit = Node.Commit }
        : new("base", "change", DateTimeOffset.UtcNow) { Commit = Node.Commit };
}
