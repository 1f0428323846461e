using System.Globalization;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Sqs;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>Queues over a store in memory.</summary>
internal sealed class MemoryQueues(IRedisClient connection) : IMessageQueues
{
    public bool IsUsable => !connection.IsLost;

    public Task<MessageAnswer> SendAsync(
        string queue, string group, string body, CancellationToken cancellationToken) =>
        AskAsync(RespCommand.Of("SENDMESSAGE", queue, group, body), cancellationToken);

    public async Task<MessageAnswer> ReceiveAsync(string queue, CancellationToken cancellationToken)
    {
        var answer = await AskAsync(RespCommand.Of("RECEIVEMESSAGE", queue), cancellationToken);
        return answer with { Receipt = answer.Text };
    }

    public Task<MessageAnswer> DeleteAsync(string queue, string receipt, CancellationToken cancellationToken) => AskAsync(RespCommand.Of("DELETEMESSAGE", queue, receipt), cancellationToken);

    public Task<MessageAnswer> CountAsync(string queue, CancellationToken cancellationToken) => AskAsync(RespCommand.Of("COUNTMESSAGES", queue), cancellationToken);

    public ValueTask DisposeAsync() => connection.DisposeAsync();

    private async Task<MessageAnswer> AskAsync(RespCommand command, CancellationToken cancellationToken) =>
        await connection.ExchangeAsync(command, TimeSpan.Zero, cancellationToken) is RespExchange.Answered { Reply: var reply }
            ? new MessageAnswer(OperationType.Ok, null, reply switch
            {
                { Kind: RespKind.Bulk, IsNil: false } => reply.Text,
                { Kind: RespKind.Integer, Integer: > 0 and var count } => count.ToString(CultureInfo.InvariantCulture),
                _ => null,
            })
            : new MessageAnswer(OperationType.Info, "cut", null);
}
