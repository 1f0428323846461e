using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Elastickv.Jepsen.Harness.Clusters;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;
using Elastickv.Jepsen.Harness.Plans.Faults;
using Elastickv.Jepsen.Harness.Plans.Workarounds;
using Elastickv.Jepsen.Harness.Plans.Workloads;

namespace Elastickv.Jepsen.Harness.Plans;

/// <summary>The cluster, load and options of a run.</summary>
internal sealed record PlanSettings
{
    public required int Nodes { get; init; }

    /// <summary>
    /// The planned duration of fault injection. Steps not begun within 2.5 times this duration are dropped.
    /// </summary>
    public required TimeSpan TimeLimit { get; init; }

    /// <summary>The target operations per second across all workers.</summary>
    public required int Rate { get; init; }

    /// <summary>The number of workers, each bound to one node.</summary>
    public required int Concurrency { get; init; }

    public required string Workload { get; init; }

    /// <summary>Whether most requests are conflicting writes, and nodes keep their files on tmpfs.</summary>
    public bool Dense { get; init; }

    /// <summary>User-defined request races, run in addition to the built-in ones.</summary>
    [JsonInclude]
    internal ImmutableArray<RaceFile> Races { get; init; } = [];

    /// <summary>The size of written values in bytes; 0 for the minimum that a disk scan can recognize.</summary>
    public int ValueSize { get; init; }

    /// <summary>The kind of data that pads values to their size.</summary>
    public ValueShape ValueShape { get; init; }

    public required ImmutableArray<string> Faults { get; init; }

    /// <summary>
    /// Whether faults are injected after every rollout step, as planned by <see cref="Fault.PlanBehindStep"/>.
    /// </summary>
    public bool EveryPhase { get; init; }

    /// <summary>
    /// With <see cref="EveryPhase"/>, the faults that the user named individually. They are always planned, and the
    /// verdict is unknown if one's effect is never observed.
    /// </summary>
    public ImmutableArray<string> NamedFaults { get; init; } = [];

    /// <summary>
    /// Whether faults run in concurrent streams. Each fault then waits until the cluster can tolerate it alongside the
    /// active ones.
    /// </summary>
    public bool Overlap { get; init; }

    /// <summary>How many times, at most, the disks of a stopped node are captured while the run goes on; the final captures do not count.</summary>
    public int Captures { get; init; }

    /// <summary>The defect planted in the nodes; null for none.</summary>
    public string? Defect { get; init; }

    /// <summary>
    /// Entries between two snapshots of a node (<c>ELASTICKV_RAFT_SNAPSHOT_COUNT</c>). Several Raft groups share the
    /// writes, so it is divided by their number.
    /// </summary>
    public required int SnapshotCount { get; init; }

    /// <summary>The number of log entries retained before a snapshot; null for the node's default.</summary>
    public int? CatchUpEntries { get; init; }

    /// <summary>The nodes' election timeout, in seconds; null for the node's default.</summary>
    public TimeSpan? ElectionTimeout { get; init; }

    /// <summary>Arguments added to every node's command line.</summary>
    public ImmutableArray<string> NodeArgs { get; init; } = [];

    /// <summary>Variables set in every node's environment. They override the suite's own.</summary>
    public ImmutableSortedDictionary<string, string> NodeEnv { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>The <see cref="Declaration"/> of each feature that the build is said to have.</summary>
    public ImmutableArray<string> Features { get; init; } = [];

    /// <summary>The optional settings that some or all nodes have.</summary>
    [JsonInclude]
    internal ImmutableArray<SettingRow> NodeSettings { get; init; } = [];

    /// <summary>The user's own rows for <see cref="SettingTable"/>.</summary>
    internal ImmutableArray<SettingRow> UserSettings { get; init; } = [];

    /// <summary>Whether nodes start without encryption flags. Such a plan has no rollout.</summary>
    public bool Unencrypted { get; init; }

    /// <summary>How many Raft groups each node runs; null for one.</summary>
    public int? Groups { get; init; }

    /// <summary>Whether the user requested a single Raft group, so that a swarm plan must not choose more.</summary>
    [JsonIgnore]
    public bool KeepsOneGroup { get; init; }

    /// <summary>
    /// The path of the admin CLI. Not serialized, so that an untrusted plan cannot name an executable.
    /// </summary>
    [JsonIgnore]
    public string? AdminBinary { get; init; }

    /// <summary>The key service that holds the KEK; null for a KEK file.</summary>
    public KeyServiceKind? KekService { get; init; }

    /// <inheritdoc cref="NodeTuning.KekSeed"/>
    internal ulong? KekSeed { get; init; }

    /// <summary>Whether the nodes begin on the previous build, and are upgraded during the run.</summary>
    public bool Upgrades { get; init; }

    /// <summary>Whether user data that is readable in row keys is a violation.</summary>
    public bool KeysInScope { get; init; }

    [JsonIgnore]
    public int GroupCount => Groups ?? 1;

    /// <summary>The exclusions and workarounds for known issues.</summary>
    public ImmutableArray<Avoidance> Avoid { get; init; } = [];

    internal bool AvoidsRequestsAcrossGroups => GroupCount > 1 && Avoid.Any(avoidance => avoidance.AcrossGroups);

    internal bool UsesWorkarounds => Avoid.Any(avoidance => !avoidance.Workarounds.IsEmpty);

    /// <summary>Instances of the required workarounds, used to query their plan constraints.</summary>
    internal IEnumerable<WorkaroundHooks> Workarounds => WorkaroundCatalogue.Create(Avoid);

    /// <summary>Returns settings for a dense run, with enough closed-loop clients to saturate a node.</summary>
    internal PlanSettings MakeDense() =>
        this with { Dense = true, Rate = 6_000, Concurrency = 12 * Math.Min(Nodes, 2), SnapshotCount = 1_000 };

    /// <summary>The settings that a driver turns into flags and variables.</summary>
    [JsonIgnore]
    public NodeTuning Tuning => new()
    {
        SnapshotCount = Math.Max(1, SnapshotCount / GroupCount),
        CatchUpEntries = CatchUpEntries,
        ElectionTimeout = ElectionTimeout,
        Unencrypted = Unencrypted,
        Groups = GroupCount,
        SpreadsOnlyRegisters = AvoidsRequestsAcrossGroups,
        KekService = KekService,
        KekSeed = KekSeed,
        AdminBinary = AdminBinary,
        Features = FeatureSet.Parse(Features),
        Optional = [.. NodeSettings.Select(row => new NodeOptions(row.Nodes, row.Args, row.Env))],
        Files = ImmutableSortedDictionary<string, string>.Empty.SetItems(NodeSettings.SelectMany(row => row.Files)),
        ExtraArguments = [.. Avoid.SelectMany(avoided => avoided.NodeArgs), .. NodeArgs],
        ExtraVariables = ImmutableSortedDictionary<string, string>.Empty
            .SetItems(Avoid.SelectMany(avoided => avoided.NodeEnv))
            .SetItems(NodeEnv),
    };
}
