using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Evidence.Events;
using Elastickv.Jepsen.Cli.Launch.KnownIssues;
using Elastickv.Jepsen.Harness.Clusters.Engine.Transport;
using Elastickv.Jepsen.Harness.Plans;
using Elastickv.Jepsen.Harness.Plans.Workloads;
using Elastickv.Jepsen.Harness.Records.Archives;
using Elastickv.Jepsen.Harness.Runs;

namespace Elastickv.Jepsen.Cli.Launch.Rollouts;

/// <summary>What the user asked for.</summary>
internal sealed record RolloutRequest
{
    public required Plan Plan { get; init; }

    public required DriverChoice Driver { get; init; }

    /// <summary>The node under test, by name.</summary>
    public required RunSubject Subject { get; init; }

    /// <summary>What the run whose plan is replayed tested; null for a new plan.</summary>
    public RunSubject? Recorded { get; init; }

    /// <summary>The file that the plan was read from; null for a new plan.</summary>
    public string? PlanPath { get; init; }

    /// <summary>What processes run.</summary>
    public string NodeBinary => Subject.Node;

    /// <summary>
    /// What the nodes begin on if the plan upgrades them: the previous build, or else the one under test.
    /// </summary>
    public string? Previous => Plan.Settings.Upgrades ? Subject.Previous ?? Subject.Node : null;

    /// <summary>What containers run.</summary>
    public string Image => Subject.Node;

    /// <summary>What clients use. It is not part of the plan, so that the same plan can be run with another.</summary>
    public ClientKind Client { get; init; }

    /// <summary>The Engine of each node, for a cluster on several hosts; empty for one Engine.</summary>
    public required ImmutableSortedDictionary<string, EngineAddress> Engines { get; init; }

    /// <summary>The first port of the nodes; null for free ones.</summary>
    public int? BasePort { get; init; }

    /// <summary>Whether the cluster is left running after the verdict, until Ctrl-C.</summary>
    public bool Keep { get; init; }

    /// <summary>Whether the disks of dead runs are removed without being saved to their folders.</summary>
    public bool DiscardsDisks { get; init; }

    /// <summary>Where the run is kept besides its folder; null for the archive of the store.</summary>
    public IArchive? Archive { get; init; }

    /// <summary>What is known to be wrong with the nodes.</summary>
    public KnownIssueChoice KnownIssues { get; init; } = KnownIssueChoice.Nothing;

    /// <summary>Whether progress is printed every second, and the whole summary at the end.</summary>
    public bool IsVerbose { get; init; }

    /// <summary>Whether the disks are made smaller once the run is checked.</summary>
    public bool Compacts { get; init; } = true;

    /// <summary>Whether the node is the base of a comparison, and not the build under test.</summary>
    public bool IsBase { get; init; }

    public required string Store { get; init; }

    public required string Name { get; init; }

    /// <summary>What other runs have measured on the same build; null to measure in any case.</summary>
    public ElectionTimes? Elections { get; init; }
}
