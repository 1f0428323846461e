using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.Rollouts;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Records.Costs;

namespace Elastickv.Jepsen.Cli.Jobs.Costs;

/// <summary>What is compared, and how.</summary>
/// <param name="Node">The build under test.</param>
/// <param name="Base">The build to compare it with; null to compare it with itself without encryption.</param>
/// <param name="Setup">How the nodes are started.</param>
internal sealed record CostRequest(RunSubject Node, RunSubject? Base, Overrides Setup)
{
    public const int DefaultClients = 8;
    public static readonly TimeSpan DefaultDuration = TimeSpan.FromSeconds(100);
    public static readonly TimeSpan MaxDuration = TimeSpan.FromHours(1);

    public TimeSpan Duration { get; init; } = DefaultDuration;

    /// <summary>Whether it ends after half its time if nothing then looks too costly.</summary>
    public bool MayEndEarly { get; init; }

    public int Clients { get; init; } = DefaultClients;

    public int ValueBytes { get; init; } = 1024;

    public ImmutableArray<CostMeasure> Measures { get; init; } =
        Base is null ? CostMeasure.Defaults : CostMeasure.ForChanges;

    /// <summary>Snapshots are rare, because one cluster would write them during the other's turn.</summary>
    public PlanSettings Settings => Setup.ApplyTo(RandomPlans.Defaults with { SnapshotCount = 200_000 });

    /// <summary>A planted defect stands for the change, so the base does not get it.</summary>
    public PlanSettings BaselineSettings =>
        Base is null ? Settings with { Unencrypted = true } : Settings with { Defect = null };

    public CostReport BeginReport() => Base is null
        ? new(CostReport.Clear, "encrypted", DateTimeOffset.UtcNow) { Commit = Node.Commit }
        : new("base", "change", DateTimeOffset.UtcNow) { Commit = Node.Commit };
}
