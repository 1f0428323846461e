using Elastickv.Node.AwsJson;

namespace Elastickv.Node.Sqs;

/// <summary>
/// Formats SQS errors as upstream does. Behavioral differences are in <see cref="UpstreamOperations"/>.
/// </summary>
internal sealed class UpstreamSqsDialect() : UpstreamJsonDialect("service unavailable", "InternalFailure")
{
    protected override (string Type, string Message) Reword(string type, string message) => type switch
    {
        "QueueDoesNotExist" => ("AWS.SimpleQueueService.NonExistentQueue", "queue does not exist"),
        "QueueNameExists" => (type, "queue already exists with different attributes"),
        "ReceiptHandleIsInvalid" when message == SqsErrors.BadReceipt().Message =>
            (type, "receipt handle is not parseable"),
        "ValidationException" => ("InvalidAttributeValue", message),
        "SerializationException" => ("MalformedQueryString", message),
        _ => (type, message),
    };
}
