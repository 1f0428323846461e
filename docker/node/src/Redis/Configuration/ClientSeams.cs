using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Redis.Configuration;

/// <summary>Hooks in the Redis front end that planted defects can replace.</summary>
internal sealed record ClientSeams
{
    /// <summary>Runs before SCAN, KEYS or DBSIZE is served, with the command and whether this node leads.</summary>
    public Action<Arguments, bool> BeforeListingKeys { get; init; } = (_, _) => { };

    /// <summary>Runs with 1 when a command begins, and with -1 when it ends.</summary>
    public Action<int> CountCommands { get; init; } = _ => { };

    /// <summary>Runs when a connection that has subscribed to a channel is closed.</summary>
    public Action AfterSubscriberLeft { get; init; } = () => { };

    /// <summary>Answers a read at a follower, given the function that forwards a command to the leader.</summary>
    public Func<Arguments, Func<Arguments, Task<RouteOutcome>>, Task<RouteOutcome>> FollowerRead { get; init; } =
        (command, forward) => forward(command);

    /// <summary>The rows from which the leader answers a read, given its command and a snapshot.</summary>
    public Func<Arguments, IStoreReader, IStoreReader> RowsOfRead { get; init; } = (_, snapshot) => snapshot;

    /// <summary>Maps a cluster error to the text sent to Redis clients.</summary>
    public Func<string, string> ErrorText { get; init; } = error => error;
}
