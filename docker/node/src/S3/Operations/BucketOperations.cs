using System.Buffers.Binary;
using System.Text;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.S3.Rows;
using Elastickv.Node.S3.Values;

namespace Elastickv.Node.S3.Operations;

/// <summary>
/// Implements ListBuckets, HeadBucket, CreateBucket and DeleteBucket. A bucket's row holds its creation time as BE8
/// Unix milliseconds.
/// </summary>
internal static class BucketOperations
{
    public static S3Answer List(S3Request request, ReadView view)
    {
        byte[] prefix = RowKeys.Bucket("");
        return S3Answer.Of(S3Xml.Element("ListAllMyBucketsResult", S3Xml.Element("Buckets", [.. view.Scan(prefix).Select(row => S3Xml.Element(
            "Bucket",
            S3Xml.Element("Name", Encoding.UTF8.GetString(row.Key.AsSpan(prefix.Length))),
            S3Xml.Element("CreationDate", S3Xml.Time(BinaryPrimitives.ReadInt64BigEndian(row.Value)))))])));
    }

    public static S3Answer Head(S3Request request, ReadView view)
    {
        Require(view, request.Bucket);
        return S3Answer.Empty;
    }

    public static S3Answer Create(S3Request request, WriteView view)
    {
        string name = request.Bucket;
        if (name.Length is < 3 or > 63 || !name.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter is '-' or '.'))
            throw new S3Exception(400, "InvalidBucketName", "The specified bucket is not valid.");
        byte[] row = RowKeys.Bucket(name);
        if (view.Read.Get(row) is not null)
            throw S3Exception.BucketExists();
        var now = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(now, view.NowMs);
        view.Put(row, now);
        return new S3Answer(200, [new("Location", "/" + name)], default);
    }

    public static S3Answer Delete(S3Request request, WriteView view)
    {
        Require(view.Read, request.Bucket);
        if (view.Read.Scan(RowKeys.Object(request.Bucket, "")).Any() || view.Read.Scan(RowKeys.Upload(request.Bucket, null, "")).Any())
            throw S3Exception.BucketNotEmpty();
        view.Delete(RowKeys.Bucket(request.Bucket));
        return S3Answer.Nothing;
    }

    /// <exception cref="S3Exception">There is no such bucket.</exception>
    public static void Require(ReadView view, string bucket)
    {
        if (view.Get(RowKeys.Bucket(bucket)) is null)
            throw S3Exception.NoBucket();
    }
}
