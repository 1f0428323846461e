using System.Buffers.Text;
using System.Text;
using System.Xml.Linq;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.S3.Rows;
using Elastickv.Node.S3.Values;

namespace Elastickv.Node.S3.Operations;

/// <summary>ListObjectsV2: keys in the order of their bytes, page by page. A token is the last key of a page.</summary>
internal static class ListOperation
{
    private const int MostKeys = 1000;

    public static S3Answer List(S3Request request, ReadView view)
    {
        BucketOperations.Require(view, request.Bucket);
        string prefix = request.Text("prefix"), token = request.Text("continuation-token");
        int most = request.Number("max-keys", 0, int.MaxValue, MostKeys);
        byte[] after = RowKeys.Object(request.Bucket, token.Length > 0 ? KeyOf(token) : request.Text("start-after"));
        int nameLength = RowKeys.Object(request.Bucket, "").Length;
        KeyValuePair<byte[], byte[]>[] rows =
        [
            .. view.Scan(RowKeys.Object(request.Bucket, prefix))
                .Where(row => after.Length == nameLength || row.Key.AsSpan().SequenceCompareTo(after) > 0)
                .Take(Math.Min(most, MostKeys) + 1),
        ];
        KeyValuePair<byte[], byte[]>[] page = rows[..Math.Min(rows.Length, Math.Min(most, MostKeys))];
        bool isTruncated = page.Length > 0
            && (rows.Length > page.Length
                || (request.Dialect.TruncatesFullPage && page.Length == Math.Min(most, MostKeys)));
        return S3Answer.Of(S3Xml.Element(
            "ListBucketResult",
            S3Xml.Element("Name", request.Bucket),
            S3Xml.Element("Prefix", prefix),
            S3Xml.Element("KeyCount", page.Length),
            S3Xml.Element("MaxKeys", most),
            S3Xml.Element("IsTruncated", isTruncated),
            token.Length > 0 ? S3Xml.Element("ContinuationToken", token) : null,
            isTruncated ? S3Xml.Element("NextContinuationToken", Base64Url.EncodeToString(page[^1].Key.AsSpan(nameLength))) : null,
            page.Select(row => Entry(row.Key.AsSpan(nameLength), ObjectRow.Decode(row.Value)))));
    }

    private static XElement Entry(ReadOnlySpan<byte> key, ObjectRow row) => S3Xml.Element(
        "Contents",
        S3Xml.Element("Key", Encoding.UTF8.GetString(key)),
        S3Xml.Element("LastModified", S3Xml.Time(row.ModifiedMs)),
        S3Xml.Element("ETag", $"\"{row.Tag}\""),
        S3Xml.Element("Size", row.Body.Length),
        S3Xml.Element("StorageClass", "STANDARD"));

    private static string KeyOf(string token) =>
        Base64Url.IsValid(token) ? Encoding.UTF8.GetString(Base64Url.DecodeFromChars(token)) : throw S3Exception.Invalid("The continuation token provided is incorrect");
}
