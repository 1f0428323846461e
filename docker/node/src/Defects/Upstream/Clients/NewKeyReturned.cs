using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Clients;

internal sealed class NewKeyReturned() : Defect("new-key-returned", "U-39")
{
    public override string Summary => "UpdateItem with UPDATED_NEW also returns the key of an item that it creates.";

    public override Detector FoundBy => new("dynamodb-requests", "dynamodb-model");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Commands = executor => new Widening(executor),
    };

    private sealed class Widening(ICommandExecutor executor) : ICommandExecutor
    {
        private const string Write = "!dynamo|write";

        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            if (request.WordsOf(Write) is not [_, var operation, var text] || text.Span.IndexOf("UPDATED_NEW"u8) < 0)
                return executor.Execute(request, transaction);
            JsonObject body = Json.Parse(text.Span);
            var get =
                new JsonObject { ["TableName"] = body["TableName"]?.DeepClone(), ["Key"] = body["Key"]?.DeepClone() };
            Request read = request.With("!dynamo|read", ByteString.CopyFromUtf8("GetItem"), Encode(get));
            if ($"{body["ReturnValues"]}" == "UPDATED_NEW"
                && executor.Execute(read, transaction).Span.EndsWith("\n{}\r\n"u8))
                body["ReturnValues"] = "ALL_NEW";
            return executor.Execute(request.With(Write, operation, Encode(body)), transaction);
        }

        private static ByteString Encode(JsonObject json) => ByteString.CopyFrom(Json.Bytes(json).Span);
    }
}
