using System.Globalization;

namespace Elastickv.Node.S3.Values;

/// <summary>An S3 error with its HTTP status and code. Except for <c>Unknown</c>, the request had no effect.</summary>
internal sealed class S3Exception(int status, string code, string message) : Exception(message)
{
    public int Status => status;

    public string Code => code;

    /// <summary>The error as one line, which <see cref="Parse"/> reads: status, code, message.</summary>
    public string ToLine() => string.Create(CultureInfo.InvariantCulture, $"{status} {code} {Message}");

    public static S3Exception Parse(string line)
    {
        string[] words = line.Split(' ', 3);
        return new S3Exception(int.Parse(words[0], CultureInfo.InvariantCulture), words[1], words[2]);
    }

    public static S3Exception NotImplemented(string what) => new(501, "NotImplemented", $"this node does not know {what}");

    public static S3Exception Invalid(string reason) => new(400, "InvalidArgument", reason);

    public static S3Exception NoBucket() => new(404, "NoSuchBucket", "The specified bucket does not exist");

    public static S3Exception NoKey() => new(404, "NoSuchKey", "The specified key does not exist.");

    public static S3Exception NoUpload() => new(404, "NoSuchUpload", "The specified upload does not exist. The upload ID may be invalid, or the upload may have been aborted or completed.");

    public static S3Exception BucketExists() => new(409, "BucketAlreadyOwnedByYou", "Your previous request to create the named bucket succeeded and you already own it.");

    public static S3Exception BucketNotEmpty() => new(409, "BucketNotEmpty", "The bucket you tried to delete is not empty");

    public static S3Exception BadPart(int number) =>
        new(400, "InvalidPart", string.Create(CultureInfo.InvariantCulture, $"Part {number} could not be found, or its entity tag does not match the part's."));

    public static S3Exception PartTooSmall(int number, int bytes) =>
        new(400, "EntityTooSmall", string.Create(
            CultureInfo.InvariantCulture, $"part {number} is too small ({bytes} bytes)"));

    public static S3Exception BadPartOrder() => new(400, "InvalidPartOrder", "The list of parts was not in ascending order. Parts must be ordered by part number.");

    public static S3Exception Malformed() => new(400, "MalformedXML", "The XML you provided was not well-formed or did not validate against our published schema");

    public static S3Exception TooLarge() => new(400, "EntityTooLarge", "Your proposed upload exceeds the maximum allowed size");

    public static S3Exception BadRange() => new(416, "InvalidRange", "The requested range is not satisfiable");

    public static S3Exception BadDigest() => new(400, "XAmzContentSHA256Mismatch", "The provided 'x-amz-content-sha256' header does not match what was computed.");

    /// <summary>Creates the 503 error for a cluster failure that definitely had no effect.</summary>
    public static S3Exception NotDone(string reason) => new(503, "SlowDown", "nothing was done: " + reason);

    /// <summary>Creates the 500 error for a request that may have taken effect.</summary>
    public static S3Exception Unknown(string reason) => new(500, "InternalError", "the outcome is unknown: " + reason);
}
