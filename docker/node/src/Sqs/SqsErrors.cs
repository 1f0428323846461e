using Elastickv.Node.AwsJson;

namespace Elastickv.Node.Sqs;

/// <summary>Creates errors with SQS's type names and messages.</summary>
internal static class SqsErrors
{
    public const string Model = "com.amazonaws.sqs#";

    public static AwsException NoQueue() => new(Model + "QueueDoesNotExist", "The specified queue does not exist.");

    public static AwsException QueueExists() => new(Model + "QueueNameExists", "A queue already exists with the same name and a different value for an attribute.");

    public static AwsException Unsupported(string what) => new(Model + "UnsupportedOperation", $"this node does not know {what}");

    public static AwsException BadReceipt() => new(Model + "ReceiptHandleIsInvalid", "The input receipt handle is invalid.");

    public static AwsException BadParameter(string message) => new(Model + "InvalidParameterValue", message);

    public static AwsException ReceiptExpired() => BadParameter("The receipt handle has expired.");
}
