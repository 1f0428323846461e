using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>A connection to a <see cref="MemoryRedis"/> that never breaks.</summary>
internal sealed class SteadyConnection(MemoryRedis server) : IRedisClient
{
    public bool IsLost => false;

    public Task<RespExchange> ExchangeAsync(RespCommand command, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult<RespExchange>(new RespExchange.Answered([server.Execute(command)]));

    public Task<RespExchange> TransactAsync(IReadOnlyList<RespCommand> commands, TimeSpan limit, CancellationToken cancellationToken) =>
        Task.FromResult<RespExchange>(new RespExchange.Answered([RespReply.Array([.. server.Transact(commands)])]));

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;
}
