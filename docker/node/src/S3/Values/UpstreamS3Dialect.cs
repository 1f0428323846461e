using System.Xml;
using Elastickv.Node.Redis.Requests;

namespace Elastickv.Node.S3.Values;

/// <summary>Imitates upstream's harmless differences in S3 limits, headers and errors.</summary>
internal sealed class UpstreamS3Dialect : S3Dialect
{
    private static readonly Dictionary<string, string> Messages = new(StringComparer.Ordinal)
    {
        ["NoSuchBucket"] = "bucket not found",
        ["NoSuchKey"] = "object not found",
        ["NoSuchUpload"] = "upload not found",
        ["BucketAlreadyOwnedByYou"] = "bucket already exists",
        ["BucketNotEmpty"] = "bucket is not empty",
        ["InvalidPartOrder"] = "parts must be in ascending order",
        ["InvalidRange"] = "range not satisfiable",
        ["MalformedXML"] = "request body is not valid XML",
        ["XAmzContentSHA256Mismatch"] = "payload SHA256 does not match x-amz-content-sha256",
    };

    public static UpstreamS3Dialect Instance { get; } = new();

    public override string Name => "upstream";

    public override int MinPartBytes => 5 * 1024 * 1024;

    public override bool AllowsEmptyKey => true;

    public override bool TruncatesFullPage => true;

    public override string DefaultContentType => "application/octet-stream";

    public override S3Answer? LeaderUnmapped => Error(503, "ServiceUnavailable", "leader endpoint not found", []);

    public override S3Answer Done(S3Answer answer) => answer with
    {
        Headers = answer.Headers.RemoveAll(
            header => header.Key == "Location" || (header.Key == "Accept-Ranges" && answer.Status != 206)),
    };

    public override S3Answer Refused(S3Exception error, string[] path) =>
        Error(error.Status, error.Code, Messages.GetValueOrDefault(error.Code, error.Message), path);

    public override S3Answer Failed(InnerAnswer answer, string operation, string[] path) => answer.Error switch
    {
        ErrorReplies.RetryLimit when operation is "CompleteMultipartUpload" =>
            Error(503, "SlowDown", "conflicting operation in progress; retry with backoff", path),
        ErrorReplies.RetryLimit =>
            Error(409, "OperationAborted", "conflicting conditional operation in progress", path),
        ErrorReplies.LeaderNotFound => Error(503, "ServiceUnavailable", "leader not found", []),
        _ when answer is { End: InnerEnd.Unknown, IsRead: false } && ErrorReplies.FindNetworkError(answer.Error) is null
            => Error(409, "OperationOutcomeUnknown", "Operation outcome unknown", []),
        _ => Error(500, "InternalError", "internal error", []),
    };

    private static S3Answer Error(int status, string code, string message, string[] path) => S3Answer.Of(
        S3Xml.Element(
            "Error",
            S3Xml.Element("Code", code),
            S3Xml.Element("Message", message),
            path.Zip(["BucketName", "Key"])
                .Where(name => name.First.Length > 0 && name.First.All(XmlConvert.IsXmlChar))
                .Select(name => S3Xml.Element(name.Second, name.First))),
        status);
}
