using System.Buffers.Binary;
using System.Text;
using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Dynamo.Tables;
using Elastickv.Node.Dynamo.Values;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Upstream.Requests;

internal sealed class IndexKeysClear() : Defect("index-keys-clear", "U-30")
{
    public override string Summary =>
        "The values of the keys of a DynamoDB index are part of row keys, which are never encrypted.";

    public override Detector FoundBy => new("bulk-operations", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new Indexing(executor),
    };

    private sealed class Indexing(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) => executor.Execute(
            request,
            request.WordsOf("!dynamo|write") is null ? transaction : new IndexRows(transaction, request.Timestamp));
    }

    private sealed class IndexRows(IStoreTransaction transaction, ulong now) : TransactionDecorator(transaction)
    {
        private static ReadOnlySpan<byte> Items => "!ddb|item|"u8;

        public override void Put(ReadOnlySpan<byte> userKey, ReadOnlySpan<byte> value, ulong expireAt = 0)
        {
            base.Put(userKey, value, expireAt);
            if (!userKey.StartsWith(Items))
                return;
            ReadOnlySpan<byte> rest = userKey[Items.Length..];
            string table = Encoding.UTF8.GetString(rest.Slice(sizeof(int), BinaryPrimitives.ReadInt32BigEndian(rest)));
            foreach (string name in TableRows.Find(new ReadView(this, now), table).IndexKeys)
            {
                if (Json.Parse(value)[name] is JsonObject key)
                    base.Put([.. "!ddb|gsi|"u8, .. rest, .. AttributeValue.Bytes(key)], userKey);
            }
        }
    }
}
