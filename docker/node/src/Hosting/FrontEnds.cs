using Elastickv.Node.AwsJson;
using Elastickv.Node.Configuration;
using Elastickv.Node.Dynamo;
using Elastickv.Node.Encryption;
using Elastickv.Node.Logging;
using Elastickv.Node.Redis.Protocol;
using Elastickv.Node.Redis.Routing;
using Elastickv.Node.S3;
using Elastickv.Node.S3.Values;
using Elastickv.Node.Sqs;
using Elastickv.Node.Transport;

namespace Elastickv.Node.Hosting;

/// <summary>
/// Creates the DynamoDB, S3 and SQS listeners that a node has an address for, in its profile's dialects.
/// </summary>
internal static class FrontEnds
{
    /// <summary>Logs the failed decryption that upstream hides from a client. Its DynamoDB logs nothing.</summary>
    public static void LogHiddenError(Arguments request, string error, NodeLog log)
    {
        var reason = UpstreamErrorText.Decryption(error);
        if (request[0].StartsWith("!s3"u8))
            log.Write($"ERROR s3 internal error error=\"{reason}\"");
        else if (request[0].StartsWith("!sqs"u8))
            log.Write($"ERROR sqs adapter internal error err=\"{reason}\"");
    }

    /// <exception cref="FormatException">An address is malformed.</exception>
    public static IEnumerable<HttpEndpoint> Create(
        NodeOptions options, CommandRouter router, Func<IJsonService, IJsonService> decorate)
    {
        var (dynamo, s3, sqs) = options.Profile == NodeProfile.Upstream
            ? (DynamoProtocol.Upstream, UpstreamS3Dialect.Instance, SqsProtocol.Upstream)
            : (DynamoProtocol.Requests, S3Dialect.Reference, SqsProtocol.Requests);
        if (options.DynamoAddress.Length > 0)
            yield return JsonServer.At(options.DynamoAddress, dynamo, router, options.DynamoByRaftAddress, decorate);

        if (options.S3Address.Length > 0)
            yield return S3Server.At(options.S3Address, router, s3, options.S3ByRaftAddress);

        if (options.SqsAddress.Length > 0)
            yield return JsonServer.At(options.SqsAddress, sqs, router, options.SqsByRaftAddress, decorate);
    }
}
