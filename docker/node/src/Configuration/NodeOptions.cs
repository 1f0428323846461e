using System.Collections.Immutable;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Configuration;

/// <summary>The node's settings from its command line and environment, validated without reading files.</summary>
public sealed record NodeOptions
{
    public required string RaftId { get; init; }

    public required string Address { get; init; }

    public required string RedisAddress { get; init; }

    /// <summary>The DynamoDB listen address; empty disables it.</summary>
    public string DynamoAddress { get; init; } = "";

    /// <summary>The S3 listen address; empty disables it.</summary>
    public string S3Address { get; init; } = "";

    /// <summary>The SQS listen address; empty disables it.</summary>
    public string SqsAddress { get; init; } = "";

    /// <summary>The metrics listen address; empty disables it.</summary>
    public string MetricsAddress { get; init; } = "";

    public string MetricsToken { get; init; } = "";

    internal string PprofAddress { get; init; } = "";

    internal string PprofToken { get; init; } = "";

    /// <summary><c>--raftDataDir</c>; the node's own files are below it in <see cref="DataDirectory"/>.</summary>
    public required string RaftDataDir { get; init; }

    /// <summary>Members of a new cluster, in the order given, under the addresses by which this node reaches them; empty on a node that is not to bootstrap.</summary>
    public ImmutableArray<GroupMember> BootstrapMembers { get; init; } = [];

    /// <summary>Members of the group that this fresh node is to be added to; empty on a founder.</summary>
    public ImmutableArray<GroupMember> JoinMembers { get; init; } = [];

    public ImmutableDictionary<string, string> RedisByRaftAddress { get; init; } = ImmutableDictionary<string, string>.Empty;

    public ImmutableDictionary<string, string> DynamoByRaftAddress { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    public ImmutableDictionary<string, string> S3ByRaftAddress { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    public ImmutableDictionary<string, string> SqsByRaftAddress { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    public bool EncryptionEnabled { get; init; }

    /// <summary>The KEK file's path; empty if unset.</summary>
    public string KekFile { get; init; } = "";

    /// <summary>The URI of the key service holding the KEK; empty if unset.</summary>
    public string KekUri { get; init; } = "";

    /// <summary>File of the KEK that is to replace the present one; empty if not given.</summary>
    public string KekNextFile { get; init; } = "";

    /// <summary>
    /// Whether this node, if it becomes leader, rotates the storage and raft keys before serving (spec §9).
    /// </summary>
    public bool RotatesOnStartup { get; init; }

    /// <summary>The format of the node's stores and snapshots.</summary>
    public KeyFormat KeyFormat => Profile == NodeProfile.Upstream ? KeyFormat.Upstream : KeyFormat.Plain;

    /// <summary>Whether values are compressed before they are sealed.</summary>
    public bool Compresses { get; init; }

    /// <summary>Writes allowed under one key in one process; null for 2^32.</summary>
    internal int? WriteBudget { get; init; }

    /// <summary>The path of <c>keys.json</c>; empty if unset.</summary>
    public string SidecarPath { get; init; } = "";

    /// <summary>Names of the defects to plant (<c>--defect</c>); empty on a correct node.</summary>
    public ImmutableArray<string> Defects { get; init; } = [];

    /// <summary>
    /// The 1-based durable step (write, flush or rename) at which the process kills itself; null for never.
    /// </summary>
    public int? KillAtStep { get; init; }

    /// <summary>Selects the reference node's or upstream's external behavior (<c>ELASTICKV_PROFILE</c>).</summary>
    public NodeProfile Profile { get; init; }

    /// <summary>Whether SplitRange is served, which in the upstream profile takes a flag.</summary>
    internal bool AllowsSplits { get; init; } = true;

    public Tuning Tuning { get; init; } = new();

    /// <summary>All Raft groups, the default group first; empty without <c>--raftGroups</c>.</summary>
    internal ImmutableArray<GroupSpec> Groups { get; init; } = [];

    /// <summary>The group that <see cref="Address"/>, the members and <see cref="DataDirectory"/> belong to.</summary>
    internal ulong GroupId { get; init; } = 1;

    internal ImmutableArray<ShardRange> Ranges { get; init; } = [new ShardRange([], 1)];

    /// <summary>Whether the group replicates the keys, the cutovers and the writer registry.</summary>
    internal bool IsDefaultGroup => Groups.IsEmpty || Groups[0].Id == GroupId;

    /// <summary>The options of each group, the default group first.</summary>
    internal IEnumerable<NodeOptions> PerGroup => Groups.Skip(1).Select(For).Prepend(this);

    /// <summary>
    /// <c>&lt;raftDataDir&gt;/&lt;raftId&gt;</c>, and <c>group-N</c> in it if there are several groups.
    /// </summary>
    public string DataDirectory =>
        Path.Combine(RaftDataDir, RaftId, Groups.Length > 1 ? FormattableString.Invariant($"group-{GroupId}") : "");

    internal NodeOptions For(GroupSpec group) =>
        this with { GroupId = group.Id, Address = group.Address, BootstrapMembers = group.Founders };
}
