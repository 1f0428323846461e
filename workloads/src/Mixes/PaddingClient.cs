using Elastickv.Jepsen.Workloads.Canaries;
using Elastickv.Jepsen.Workloads.Redis;

namespace Elastickv.Jepsen.Workloads.Mixes;

/// <summary>
/// A Redis client decorator that pads canaries in commands to full values, and strips the padding from replies.
/// </summary>
internal sealed class PaddingClient(IRedisClient client, ValueForm form) : IRedisClient
{
    public bool IsLost => client.IsLost;

    public async Task<RespExchange> ExchangeAsync(RespCommand command, TimeSpan limit, CancellationToken cancellationToken) =>
        Strip(await client.ExchangeAsync(Fill(command), limit, cancellationToken));

    public async Task<RespExchange> TransactAsync(IReadOnlyList<RespCommand> commands, TimeSpan limit, CancellationToken cancellationToken) =>
        Strip(await client.TransactAsync([.. commands.Select(Fill)], limit, cancellationToken));

    public ValueTask DisposeAsync() => client.DisposeAsync();

    private RespCommand Fill(RespCommand command) =>
        new([.. command.Arguments.Select(argument => CanaryCodec.IsCanary(argument.Span) ? form.Fill(argument.Span) : argument)]);

    private RespExchange Strip(RespExchange exchange) => exchange is RespExchange.Answered answered ? new RespExchange.Answered([.. answered.Replies.Select(Strip)]) : exchange;

    private RespReply Strip(RespReply reply) => reply.Kind switch
    {
        _ when reply.IsNil => reply,
        RespKind.Bulk => RespReply.Bulk(form.Strip(reply.Bytes).Span),
        RespKind.Array => RespReply.Array([.. reply.Items.Select(Strip)]),
        _ => reply,
    };
}
