using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.Redis.Configuration;

/// <summary>Hooks in the Redis front end that planted defects can replace.</summary>
internal sealed record ClientSeams
{
    /// <summary>Runs when a connection that has subscribed to a channel is closed.</summary>
    public Action AfterSubscriberLeft { get; init; } = () => { };

    /// <summary>Answers a read at a follower, given the function that forwards a command to the leader.</summary>
    public Func<Arguments, Func<Arguments, Task<RouteOutcome>>, Task<RouteOutcome>> FollowerRead { get; init; } =
        (command, forward) => forward(command);

    /// <summary>Maps a cluster error to the text sent to Redis clients.</summary>
    public Func<string, string> ErrorText { get; init; } = error => error;
}
