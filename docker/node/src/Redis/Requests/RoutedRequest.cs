using Elastickv.Node.Redis.Commands;
using Elastickv.Node.Redis.Protocol;

namespace Elastickv.Node.Redis.Requests;

/// <summary>A request to execute at the leader: one command, or a whole MULTI transaction.</summary>
/// <param name="Commands">The commands, whose buffers stay valid until the reply.</param>
/// <param name="IsMulti">Whether the answer is the array of an EXEC.</param>
/// <param name="Read">The only command, if it changes nothing; otherwise null.</param>
/// <param name="IsForwarded">Whether another node sent it, so it must not be forwarded again.</param>
internal sealed record RoutedRequest(IReadOnlyList<Arguments> Commands, bool IsMulti, CommandSpec? Read, bool IsForwarded)
{
    public bool IsRead => Read is not null;

    /// <summary>Whether this command is the node's internal wrapper for a non-Redis request.</summary>
    public bool IsInner { get; private init; }

    /// <summary>The originating connection, or null. A connection's writes never conflict with each other.</summary>
    public object? Client { get; init; }

    /// <summary>Creates a read request that originates on this node.</summary>
    public static RoutedRequest ForRead(Arguments command) =>
        new([command], IsMulti: false, CommandTable.Find(command[0]), IsForwarded: false);

    public static RoutedRequest ForInner(CommandSpec spec, Arguments words, bool isForwarded) =>
        new([words], IsMulti: false, spec.Read is null ? null : spec, isForwarded) { IsInner = true };
}
