using Elastickv.Node.Dynamo;
using Elastickv.Node.RawKv;
using Elastickv.Node.Redis.Commands;
using Elastickv.Node.S3;
using Elastickv.Node.Sqs;

namespace Elastickv.Node.Hosting;

/// <summary>The internal commands that carry DynamoDB, S3, SQS and raw KV requests.</summary>
internal static class FrontEndCommands
{
    public static InnerCommands All { get; } = new(
        DynamoProtocol.Requests.Read,
        DynamoProtocol.Requests.Write,
        S3Commands.Read,
        S3Commands.Write,
        SqsProtocol.Requests.Read,
        SqsProtocol.Requests.Write,
        SqsProtocol.Upstream.Read,
        SqsProtocol.Upstream.Write,
        RawCommands.Get,
        RawCommands.Put,
        RawCommands.Delete,
        RawCommands.Scan,
        RawCommands.Swap);
}
