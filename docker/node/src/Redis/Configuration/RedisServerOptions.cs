using System.Collections.Immutable;
using Elastickv.Node.Configuration;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.Configuration;

public sealed record RedisServerOptions
{
    /// <summary><c>--redisAddress</c>, <c>host:port</c>.</summary>
    public required string Address { get; init; }

    /// <summary><c>--raftRedisMap</c>: the Redis address of a leader by its Raft address as this node knows it.</summary>
    public required ImmutableDictionary<string, string> RedisByRaftAddress { get; init; }

    /// <summary>Commands that only other nodes can send.</summary>
    public InnerCommands Inner { get; init; } = InnerCommands.None;

    public RespLimits Limits { get; init; } = RespLimits.Default;

    /// <summary>How long one command may take in all (spec §12.2).</summary>
    public TimeSpan CommandLimit { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long to wait for a leader while a command has definitely not been sent or proposed (spec §12.2).
    /// </summary>
    public TimeSpan LeaderSearch { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The polling interval while waiting for a leader (spec §12.2).</summary>
    public TimeSpan LeaderPoll { get; init; } = TimeSpan.FromMilliseconds(25);

    /// <summary>How long a leader may take to answer a forwarded command (spec §12.2).</summary>
    public TimeSpan ForwardLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>How long opening a connection to a leader may take, the first answer on it included.</summary>
    public TimeSpan DialLimit { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Timeout of a read's ReadIndex fence.</summary>
    public TimeSpan FenceLimit { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The maximum number of forwarding connections per leader.</summary>
    public int ConnectionsPerPeer { get; init; } = 256;

    /// <summary>
    /// Selects the reference node's or upstream's replies and errors. The upstream profile also overrides timeouts and
    /// limits.
    /// </summary>
    public NodeProfile Profile { get; init; }

    internal ClientSeams Seams { get; init; } = new();

    /// <summary>The coordinator that executes all requests on a multi-group node; otherwise null.</summary>
    internal IShardCoordinator? Shards { get; init; }

    /// <summary>The value of an environment variable, or null.</summary>
    internal Func<string, string?> Environment { get; init; } = System.Environment.GetEnvironmentVariable;

    /// <summary>
    /// Overrides <see cref="ForwardLimit"/> for forwarded requests of protocols other than Redis; null for no override.
    /// </summary>
    internal TimeSpan? InnerForwardLimit { get; init; }

    /// <summary>Receives a request of another protocol that met an undecryptable row here, and the error.</summary>
    internal Action<Arguments, string> InnerReadFailed { get; init; } = (_, _) => { };

    /// <summary>Whether writes wait, instead of failing, while Raft log encryption is being switched on.</summary>
    internal bool WaitsForCutover { get; init; } = true;

    /// <summary>Writes to one key that begin within this time conflict; zero if writes never conflict.</summary>
    internal TimeSpan ConflictWindow { get; init; }

    /// <summary>Formats the reason in a NOTLEADER error.</summary>
    internal Func<string, string> NotLeaderReason { get; init; } = reason => reason;

    /// <summary>The error for a request that was forwarded to a node that does not lead.</summary>
    internal string LeaderRefusal { get; init; } = ErrorReplies.LeaderNotFound;

    /// <summary>How many heavy commands may run at once; 0 for no limit.</summary>
    internal int HeavyCommandSlots { get; init; }

    /// <summary>How many connections one client address may hold; 0 for no limit.</summary>
    internal int ConnectionsPerClient { get; init; }
}
