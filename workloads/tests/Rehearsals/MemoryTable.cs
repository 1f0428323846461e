using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Dynamo;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>A table of items over a store in memory, which keeps their lists as those of Redis: one by itself, several in a transaction.</summary>
internal sealed class MemoryTable(IRedisClient connection) : IItemTable
{
    public bool IsUsable => !connection.IsLost;

    public async Task<ItemAnswer> AppendAsync(ImmutableArray<KeyValuePair<string, string>> values, CancellationToken cancellationToken) =>
        await AskAsync([.. values.Select(one => RespCommand.Of("RPUSH", one.Key, one.Value))], cancellationToken) is null ? Cut : new ItemAnswer(OperationType.Ok, null, []);

    public async Task<ItemAnswer> ReadAsync(ImmutableArray<string> keys, CancellationToken cancellationToken) =>
        await AskAsync([.. keys.Select(key => RespCommand.Of("LRANGE", key, "0", "-1"))], cancellationToken) is { } replies
            ? new ItemAnswer(OperationType.Ok, null, [.. replies.Select(list => list.Items.Select(item => item.Text!).ToImmutableArray())])
            : Cut;

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private static ItemAnswer Cut => new(OperationType.Info, "cut", []);

    private async Task<ImmutableArray<RespReply>?> AskAsync(ImmutableArray<RespCommand> commands, CancellationToken cancellationToken)
    {
        var exchange = commands is [var command]
            ? await connection.ExchangeAsync(command, TimeSpan.Zero, cancellationToken)
            : await connection.TransactAsync(commands, TimeSpan.Zero, cancellationToken);
        return exchange is not RespExchange.Answered { Reply: var reply } ? null : commands.Length == 1 ? [reply] : reply.Items;
    }
}
