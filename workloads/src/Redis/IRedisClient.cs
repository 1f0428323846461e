namespace Elastickv.Jepsen.Workloads.Redis;

/// <summary>
/// One process's Redis connection, with one request at a time. Timeouts include connecting. Network errors and
/// cancellation are returned as results, since a sent command may still execute.
/// </summary>
internal interface IRedisClient : IAsyncDisposable
{
    /// <summary>
    /// Whether an established connection was lost, after which every request returns
    /// <see cref="RespExchange.NotSent"/>.
    /// </summary>
    bool IsLost { get; }

    Task<RespExchange> ExchangeAsync(RespCommand command, TimeSpan limit, CancellationToken cancellationToken);

    /// <summary>Sends the commands between MULTI and EXEC. <see cref="RespExchange.Answered.Reply"/> is that of EXEC: an array with an item for each command, or nil if nothing was done.</summary>
    Task<RespExchange> TransactAsync(IReadOnlyList<RespCommand> commands, TimeSpan limit, CancellationToken cancellationToken);
}
