using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>The inputs of one run: its plan, node build, driver and storage options.</summary>
internal sealed record RolloutRequest
{
    public required Plan Plan { get; init; }

    public required DriverChoice Driver { get; init; }

    public required RunSubject Subject { get; init; }

    /// <summary>The build that the replayed run originally tested; null for a new plan.</summary>
    public RunSubject? Recorded { get; init; }

    /// <summary>The file that the plan was read from; null for a new plan.</summary>
    public string? PlanPath { get; init; }

    public string NodeBinary => Subject.Node;

    /// <summary>
    /// The nodes' initial build in an upgrade plan, defaulting to the tested build; null in other plans.
    /// </summary>
    public string? Previous => Plan.Settings.Upgrades ? Subject.Previous ?? Subject.Node : null;

    public string Image => Subject.Node;

    /// <summary>
    /// The Redis client implementation. It is not in the plan, so a plan can be replayed with another.
    /// </summary>
    public ClientKind Client { get; init; }

    /// <summary>The Docker Engine of each node; empty if all nodes share one.</summary>
    public required ImmutableSortedDictionary<string, EngineAddress> Engines { get; init; }

    /// <summary>The first port of the nodes; null for free ones.</summary>
    public int? BasePort { get; init; }

    /// <summary>Whether the cluster is left running after the verdict, until Ctrl-C.</summary>
    public bool Keep { get; init; }

    /// <summary>Whether the disks of dead runs are removed without being saved to their folders.</summary>
    public bool DiscardsDisks { get; init; }

    /// <summary>The archive to upload the run to; null for the store's own.</summary>
    public IArchive? Archive { get; init; }

    public KnownIssueChoice KnownIssues { get; init; } = KnownIssueChoice.Nothing;

    /// <summary>Whether progress is printed every second, and the whole summary at the end.</summary>
    public bool IsVerbose { get; init; }

    public bool Compacts { get; init; } = true;

    /// <summary>Whether the node is the base of a comparison, and not the build under test.</summary>
    public bool IsBase { get; init; }

    public required string Store { get; init; }

    public required string Name { get; init; }

    /// <summary>Election timings from other runs of this build; null to measure them again.</summary>
    public ElectionTimes? Elections { get; init; }
}
