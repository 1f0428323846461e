using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.S3;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>A bucket over a store in memory, which keeps objects as strings of Redis.</summary>
internal sealed class MemoryBucket(IRedisClient connection) : IObjectStore
{
    public bool IsUsable => !connection.IsLost;

    public Task<ObjectAnswer> PutAsync(string key, string body, CancellationToken cancellationToken) => AskAsync(RespCommand.Of("SET", key, body), cancellationToken);

    public Task<ObjectAnswer> UploadAsync(string key, ImmutableArray<string> parts, CancellationToken cancellationToken) => PutAsync(key, string.Concat(parts), cancellationToken);

    public Task<ObjectAnswer> GetAsync(string key, CancellationToken cancellationToken) => AskAsync(RespCommand.Of("GET", key), cancellationToken);

    public async Task<ObjectAnswer> FindTagAsync(string key, CancellationToken cancellationToken) =>
        await GetAsync(key, cancellationToken) is var found && found.Text is { } body ? found with { Text = ObjectBody.Tag(body) } : found;

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private async Task<ObjectAnswer> AskAsync(RespCommand command, CancellationToken cancellationToken) =>
        await connection.ExchangeAsync(command, TimeSpan.Zero, cancellationToken) is RespExchange.Answered { Reply: var reply }
            ? new ObjectAnswer(OperationType.Ok, null, reply.IsNil ? null : reply.Text)
            : new ObjectAnswer(OperationType.Info, "cut", null);
}
