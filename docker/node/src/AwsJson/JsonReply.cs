namespace Elastickv.Node.AwsJson;

/// <summary>An HTTP response of a JSON protocol.</summary>
/// <param name="ErrorType">The value of <c>x-amzn-ErrorType</c>, or null for no such header.</param>
internal readonly record struct JsonReply(int Status, ReadOnlyMemory<byte> Body, string? ErrorType = null);
