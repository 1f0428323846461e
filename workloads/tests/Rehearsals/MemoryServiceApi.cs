using System.Text.Json.Nodes;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Workloads.Redis;
using Elastickv.Jepsen.Workloads.Requests;
using Elastickv.Jepsen.Workloads.Services;

namespace Elastickv.Jepsen.Workloads.Tests.Rehearsals;

/// <summary>
/// Carries the requests of a service to <see cref="ModelServices"/>, over a connection that may break.
/// </summary>
internal sealed class MemoryServiceApi(string protocol, IRedisClient connection) : IServiceApi
{
    public bool IsUsable => !connection.IsLost;

    public async Task<ServiceAnswer> AskAsync(Request request, bool isRead, CancellationToken cancellationToken)
    {
        var json = Uri.EscapeDataString(request.Arguments);
        var command = RespCommand.Of(
            request.Operation.ToUpperInvariant(), ModelServices.Mark, protocol, request.Operation, json);
        return await connection.ExchangeAsync(command, TimeSpan.Zero, cancellationToken)
            is RespExchange.Answered answered
            ? ServiceAnswer.Ok(JsonNode.Parse(answered.Reply.Bytes.Span)!.AsObject())
            : new ServiceAnswer(OperationType.Info, Reply: null, "cut");
    }
}
