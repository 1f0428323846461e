using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Promises;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Expectations;
using Elastickv.Jepsen.Harness.Plans.Scenarios;

namespace Elastickv.Jepsen.Nemesis.Scenarios;

/// <summary>
/// Base class for scenarios that check responses to specific test requests. Defaults to light load and no snapshots.
/// </summary>
internal abstract class ProbeScenario : Scenario
{
    public sealed override ImmutableArray<Expectation> Expects => [new(Expected, [ProbeChecker.Title])];

    protected abstract string Expected { get; }

    public override PlanSettings Settle(PlanSettings usual) => usual.WithLightLoad() with { SnapshotCount = 1_000_000 };
}
