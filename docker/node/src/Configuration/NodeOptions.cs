using System.Collections.Immutable;

namespace Elastickv.Node.Configuration;

/// <summary>What the command line and the environment say about this node, checked as far as that is possible without looking at files.</summary>
public sealed record NodeOptions
{
    public required string RaftId { get; init; }

    public required string Address { get; init; }

    public required string RedisAddress { get; init; }

    /// <summary>Empty for no DynamoDB listener.</summary>
    public string DynamoAddress { get; init; } = "";

    /// <summary>Empty for no S3 listener.</summary>
    public string S3Address { get; init; } = "";

    /// <summary>Empty for no SQS listener.</summary>
    public string SqsAddress { get; init; } = "";

    /// <summary>Empty for no metrics listener.</summary>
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

    /// <summary>Redis address by Raft address.</summary>
    public ImmutableDictionary<string, string> RedisByRaftAddress { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>DynamoDB address by Raft address.</summary>
    public ImmutableDictionary<string, string> DynamoByRaftAddress { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    /// <summary>S3 address by Raft address.</summary>
    public ImmutableDictionary<string, string> S3ByRaftAddress { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    /// <summary>SQS address by Raft address.</summary>
    public ImmutableDictionary<string, string> SqsByRaftAddress { get; init; } =
        ImmutableDictionary<string, string>.Empty;

    public bool EncryptionEnabled { get; init; }

    /// <summary>Empty if not given.</summary>
    public string KekFile { get; init; } = "";

    /// <summary>A key service. Empty if not given.</summary>
    public string KekUri { get; init; } = "";

    /// <summary>File of the KEK that is to replace the present one; empty if not given.</summary>
    public string KekNextFile { get; init; } = "";

    /// <summary>Whether this node, if it comes to lead, gives each purpose a new key before it serves (spec §9).</summary>
    public bool RotatesOnStartup { get; init; }

    /// <summary>Whether values are compressed before they are sealed.</summary>
    public bool Compresses { get; init; }

    /// <summary>Writes allowed under one key in one process; null for 2^32.</summary>
    internal int? WriteBudget { get; init; }

    /// <summary>Empty if not given.</summary>
    public string SidecarPath { get; init; } = "";

    /// <summary>Names of the defects to plant (<c>--defect</c>); none on a sound node.</summary>
    public ImmutableArray<string> Defects { get; init; } = [];

    /// <summary>At which durable step it ends itself, counted from 1; null for never.</summary>
    public int? KillAtStep { get; init; }

    /// <summary>Whose surface the node presents (<c>ELASTICKV_PROFILE</c>).</summary>
    public NodeProfile Profile { get; init; }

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
