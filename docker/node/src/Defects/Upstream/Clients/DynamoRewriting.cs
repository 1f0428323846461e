using System.Text.Json.Nodes;
using Elastickv.Node.AwsJson;
using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Clients;

/// <summary>Edits the JSON of each DynamoDB write before it is executed.</summary>
internal sealed class DynamoRewriting(ICommandExecutor executor, Action<JsonObject> edit) : ICommandExecutor
{
    private const string Write = "!dynamo|write";

    public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
    {
        if (request.WordsOf(Write) is not [_, var operation, var text])
            return executor.Execute(request, transaction);
        JsonObject body = Json.Parse(text.Span);
        edit(body);
        return executor.Execute(
            request.With(Write, operation, ByteString.CopyFrom(Json.Bytes(body).Span)), transaction);
    }
}
