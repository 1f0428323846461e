using System.Buffers.Binary;
using System.Buffers.Text;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.Sqs;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>
/// Defect: reorders FIFO messages sent in one batch. Upstream sorts a queue by send millisecond, then by random id in
/// base64url.
/// </summary>
internal sealed class MessagesOrderedById() : Plantable("U-90")
{
    private const string SentAt = "SentAt", Id = "MessageId";

    private static ReadOnlySpan<byte> MessageRows => "!sqs|message|"u8;

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new Executor(executor),
        JsonServices = service => new RandomIds(service),
    };

    private static string Scramble(string queue, string id) => MessageOperations.Digest($"{queue}/{id}");

    private sealed class Executor(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) =>
            executor.Execute(request, new Index(transaction, request.Timestamp));
    }

    private sealed class Index(IStoreTransaction transaction, ulong time) : TransactionDecorator(transaction)
    {
        public override void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0)
        {
            if (userKey.StartsWith(MessageRows) && Json.Parse(value) is var message && message.TryAdd(SentAt, time))
                value = Json.Bytes(message).Span;
            base.Put(userKey, value, expireAt);
        }

        public override IEnumerable<KeyValuePair<byte[], byte[]>> Scan(ReadOnlyMemory<byte> prefix, ulong now)
        {
            if (!prefix.Span.StartsWith(MessageRows) || !prefix.Span.EndsWith(".fifo"u8))
                return base.Scan(prefix, now);
            var queue = Encoding.UTF8.GetString(prefix.Span[(MessageRows.Length + sizeof(int))..]);
            return base.Scan(prefix, now)
                .GroupBy(row => (ulong?)Json.Parse(row.Value)[SentAt])
                .SelectMany(same => same.OrderBy(row => SortKey(queue, row.Key), StringComparer.Ordinal));
        }

        private static string SortKey(string queue, byte[] row)
        {
            var id = MessageOperations.Hex(BinaryPrimitives.ReadUInt64BigEndian(row.AsSpan(^sizeof(ulong)..)));
            return Base64Url.EncodeToString(Encoding.ASCII.GetBytes(Scramble(queue, id)));
        }
    }

    private sealed class RandomIds(IJsonService service) : IJsonService
    {
        public async Task<JsonReply> AnswerAsync(string operation, byte[] body)
        {
            var reply = await service.AnswerAsync(operation, body);
            if (operation is not ("SendMessage" or "SendMessageBatch" or "ReceiveMessage")
                || reply.Body.Span.IndexOf("\"MessageId\""u8) < 0)
                return reply;
            var (queue, answer) = ($"{Json.Parse(body)["QueueUrl"]}".Split('/')[^1], Json.Parse(reply.Body.Span));
            var messages = (answer["Messages"] ?? answer["Successful"])?.AsArray().OfType<JsonObject>() ?? [answer];
            foreach (var message in messages)
                message[Id] = Scramble(queue, $"{message[Id]}");
            return reply with { Body = Json.Bytes(answer) };
        }
    }
}
