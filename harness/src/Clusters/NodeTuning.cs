using System.Collections.Immutable;
using System.Globalization;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Harness.Clusters.Features;
using Elastickv.Jepsen.Harness.Clusters.KeyServices;

namespace Elastickv.Jepsen.Harness.Clusters;

/// <summary>
/// Cluster-wide node settings, such as snapshot and election parameters. Null keeps the node's default. Of the Raft
/// variables, upstream's binary reads only the snapshot count.
/// </summary>
internal sealed record NodeTuning
{
    /// <summary>Heartbeats per election timeout, enough that one late heartbeat causes no election.</summary>
    private const int HeartbeatsPerElection = 6;

    /// <summary>
    /// The snapshot interval unless one is given, and the assumed log retention, in entries. The interval is always
    /// set, because a short run would take no snapshot with elastickv's own.
    /// </summary>
    private const ulong DefaultEntries = 10_000;

    public static readonly NodeTuning Default = new();

    /// <summary>Entries between two snapshots (<c>ELASTICKV_RAFT_SNAPSHOT_COUNT</c>). A small number makes a node write a readable dump of its rows often.</summary>
    public int? SnapshotCount { get; init; }

    /// <summary>
    /// Log entries retained before a snapshot (<c>ELASTICKV_RAFT_CATCH_UP_ENTRIES</c>). A follower that lags further
    /// receives the snapshot.
    /// </summary>
    public int? CatchUpEntries { get; init; }

    /// <summary>The least time without a leader before there is an election (<c>ELASTICKV_RAFT_ELECTION_MS</c>).</summary>
    public TimeSpan? ElectionTimeout { get; init; }

    /// <summary>How many Raft groups each node runs.</summary>
    public int Groups { get; init; } = 1;

    /// <summary>Whether all other workloads stay in the default group; see <see cref="ShardLayout"/>.</summary>
    internal bool SpreadsOnlyRegisters { get; init; }

    /// <summary>Whether the processes of a scripted test reach each other through proxies.</summary>
    internal bool NeedsLinks { get; init; }

    /// <summary>Whether the nodes must accept <c>SplitRange</c> from the suite.</summary>
    internal bool AllowsSplits { get; init; }

    /// <summary>The nodes' <c>--kekUri</c>; null for a KEK file.</summary>
    public string? KekUri { get; init; }

    /// <summary>The key service that <see cref="Drivers"/> starts for the cluster; null for a KEK file.</summary>
    internal KeyServiceKind? KekService { get; init; }

    /// <summary>The seed that decides the bytes of both KEK files; null for random ones.</summary>
    internal ulong? KekSeed { get; init; }

    /// <summary>The <see cref="AdminTool"/> that the user named; null to look for one.</summary>
    internal string? AdminBinary { get; init; }

    internal FeatureSet Features { get; init; } = FeatureSet.None;

    /// <summary>Whether nodes start without encryption flags.</summary>
    public bool Unencrypted { get; init; }

    /// <summary>Arguments added to every node's command line.</summary>
    public ImmutableArray<string> ExtraArguments { get; init; } = [];

    /// <summary>Variables set in every node's environment. They override the suite's own.</summary>
    public ImmutableSortedDictionary<string, string> ExtraVariables { get; init; } = ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Additional arguments and variables for selected nodes.</summary>
    internal ImmutableArray<NodeOptions> Optional { get; init; } = [];

    /// <summary>The files that <see cref="Optional"/> arguments name, with their texts.</summary>
    internal ImmutableSortedDictionary<string, string> Files { get; init; } =
        ImmutableSortedDictionary<string, string>.Empty;

    /// <summary>Where the driver puts the <see cref="Files"/>, as the node sees it.</summary>
    internal string FilesFolder { get; init; } = "";

    /// <summary>How many entries lie between two snapshots, with the user's variables taken into account.</summary>
    internal ulong EntriesPerSnapshot => Entries(Variables.SnapshotCount);

    /// <summary>The maximum number of log entries retained before a snapshot.</summary>
    internal ulong RetainedEntries => Entries(Variables.CatchUpEntries);

    internal IEnumerable<NodeOptions> OptionsOf(string node) =>
        Optional.Where(options => options.Nodes.IsEmpty || options.Nodes.Contains(node));

    internal ImmutableDictionary<string, string> ListVariables()
    {
        var variables = ImmutableDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        Add(Variables.SnapshotCount, SnapshotCount ?? (double)DefaultEntries);
        Add(Variables.CatchUpEntries, CatchUpEntries);
        Add(Variables.ElectionTimeout, ElectionTimeout?.TotalMilliseconds);
        Add(Variables.Heartbeat, ElectionTimeout?.TotalMilliseconds / HeartbeatsPerElection);
        return variables.ToImmutable().SetItems(ExtraVariables);

        void Add(string name, double? value)
        {
            if (value is { } number)
                variables[name] = Math.Ceiling(number).ToString(CultureInfo.InvariantCulture);
        }
    }

    private ulong Entries(string variable) =>
        uint.TryParse(ListVariables().GetValueOrDefault(variable), CultureInfo.InvariantCulture, out var count)
            && count > 0
            ? count
            : DefaultEntries;
}
