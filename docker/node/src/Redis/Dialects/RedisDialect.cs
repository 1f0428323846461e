using Elastickv.Node.Configuration;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Configuration;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.Dialects;

/// <summary>
/// The profile-specific behavior of the Redis front end. This base class follows Redis;
/// <see cref="UpstreamRedisDialect"/> imitates the real elastickv.
/// </summary>
internal class RedisDialect
{
    /// <summary>The reply to a blocking command whose timeout has passed.</summary>
    public virtual ReadOnlyMemory<byte> TimeoutReply { get; } = "*-1\r\n"u8.ToArray();

    /// <summary>Whether a command that is refused after MULTI makes EXEC fail.</summary>
    public virtual bool AbortsTransactionOnError => true;

    public static RedisDialect Of(NodeProfile profile) =>
        profile == NodeProfile.Upstream ? new UpstreamRedisDialect() : new RedisDialect();

    /// <summary>Applies the profile's timeouts and limits.</summary>
    public virtual RedisServerOptions Configure(RedisServerOptions options) => options;

    /// <summary>Finds a store command by name; null if clients cannot call it.</summary>
    public virtual CommandSpec? Find(ReadOnlySpan<byte> name) => CommandTable.Find(name);

    public virtual string Unsupported(ReadOnlySpan<byte> name) => CommandTable.Unsupported(name);

    /// <summary>The error for a wrong number of arguments, or null if the number is right.</summary>
    public virtual string? FindArityError(CommandSpec spec, int words) =>
        spec.Accepts(words) ? null : CommandException.WrongArity(spec.Name).Message;

    /// <summary>The error for a command without a key after MULTI, or null if it is queued.</summary>
    public virtual string? FindQueueingError(Arguments command) => "ERR command is not allowed inside a transaction";

    /// <summary>The error with which the leader refuses a whole transaction, or null if it runs.</summary>
    public virtual string? FindTransactionError(IReadOnlyList<Arguments> commands) => null;

    /// <summary>The error with which a node of several Raft groups refuses a request, or null if it runs.</summary>
    public virtual string? FindGroupError(RoutedRequest request, Func<ReadOnlySpan<byte>, ulong> groupOfKey) => null;

    /// <summary>The text that a client gets for a failure of the cluster.</summary>
    public virtual string Reword(RoutedRequest request, RouteOutcome failure) => failure.ErrorText;

    /// <summary>Whether a follower forwards the command to the leader.</summary>
    public virtual bool Forwards(CommandSpec spec) => true;

    /// <summary>Whether the command needs one of the <see cref="RedisServerOptions.HeavyCommandSlots"/>.</summary>
    public virtual bool IsHeavy(CommandSpec spec) => false;

    /// <summary>How long a blocking command waits.</summary>
    /// <param name="seconds">The timeout that the client gave, or null if it gave none.</param>
    /// <returns>Seconds: 0 for a single attempt, infinity for no limit.</returns>
    public virtual double WaitSeconds(double? seconds) => seconds switch
    {
        null => 0,
        0 => double.PositiveInfinity,
        _ => seconds.Value,
    };

    /// <summary>Transforms the leader's reply before a follower sends it to its client.</summary>
    public virtual ReadOnlyMemory<byte> Relay(RoutedRequest request, ReadOnlyMemory<byte> reply) => reply;

    /// <summary>Handles a connection or server command that has a profile-specific reply.</summary>
    /// <param name="node">The node's role (<c>master</c> or <c>slave</c>) and the leader's Redis address.</param>
    /// <returns>False if the command was not handled; no reply was written then.</returns>
    public virtual bool TryAnswer(Arguments command, (string Role, string Leader) node, RespWriter reply) => false;
}
