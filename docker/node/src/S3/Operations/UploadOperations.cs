using System.Buffers;
using System.Globalization;
using System.Text;
using System.Xml.Linq;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.S3.Rows;
using Elastickv.Node.S3.Values;

namespace Elastickv.Node.S3.Operations;

internal static class UploadOperations
{
    private const int MostParts = 10_000;

    /// <summary>The maximum size of a completed upload, since an object must fit in one reply.</summary>
    private const int LongestObject = 32 * 1024 * 1024;

    public static S3Answer Create(S3Request request, WriteView view)
    {
        BucketOperations.Require(view.Read, request.Bucket);
        // No other entry has its commit timestamp, and every replica knows it.
        string id = view.Store.CommitTimestamp.ToString("x16", CultureInfo.InvariantCulture);
        view.Put(RowKeys.Upload(request.Bucket, request.Key, id), Encoding.ASCII.GetBytes(request.ContentType));
        return S3Answer.Of(S3Xml.Element(
            "InitiateMultipartUploadResult", S3Xml.Element("Bucket", request.Bucket), S3Xml.Element("Key", request.Key), S3Xml.Element("UploadId", id)));
    }

    public static S3Answer Put(S3Request request, WriteView view)
    {
        Find(request, view);
        int number = request.Number("partNumber", 1, MostParts);
        ObjectRow part = ObjectRow.Of(request.Body, contentType: "", view.NowMs);
        view.Put(RowKeys.Part(request.Bucket, request.Key, request.UploadId, number), part.Encode());
        return new S3Answer(200, [ObjectOperations.Tag(part.Tag)], default);
    }

    public static S3Answer Complete(S3Request request, WriteView view)
    {
        byte[] contentType = Find(request, view);
        List<(int Number, string Tag)> listed = Listed(request.Body);
        ObjectRow[] parts = [.. listed.Select(part => Find(request, view, part.Number, part.Tag))];
        int small = Array.FindIndex(parts[..^1], part => part.Body.Length < request.Dialect.MinPartBytes);
        if (small >= 0)
            throw S3Exception.PartTooSmall(listed[small].Number, parts[small].Body.Length);

        if (parts.Sum(part => (long)part.Body.Length) > LongestObject)
            throw S3Exception.TooLarge();
        var body = new ArrayBufferWriter<byte>();
        foreach (ObjectRow part in parts)
            body.Write(part.Body.Span);
        byte[] digests = [.. parts.SelectMany(part => Convert.FromHexString(part.Tag))];
        string tag = string.Create(CultureInfo.InvariantCulture, $"{Convert.ToHexStringLower(ObjectRow.Digest(digests))}-{parts.Length}");
        Remove(request, view);
        view.Put(RowKeys.Object(request.Bucket, request.Key), new ObjectRow(tag, Encoding.ASCII.GetString(contentType), view.NowMs, body.WrittenMemory).Encode());
        return S3Answer.Of(S3Xml.Element(
            "CompleteMultipartUploadResult", S3Xml.Element("Bucket", request.Bucket), S3Xml.Element("Key", request.Key), S3Xml.Element("ETag", $"\"{tag}\"")));
    }

    public static S3Answer Abort(S3Request request, WriteView view)
    {
        Find(request, view);
        Remove(request, view);
        return S3Answer.Nothing;
    }

    /// <summary>Returns an upload's content type, or throws NoSuchUpload.</summary>
    private static byte[] Find(S3Request request, WriteView view) => view.Read.Get(RowKeys.Upload(request.Bucket, request.Key, request.UploadId)) ?? throw S3Exception.NoUpload();

    private static ObjectRow Find(S3Request request, WriteView view, int number, string tag) =>
        view.Read.Get(RowKeys.Part(request.Bucket, request.Key, request.UploadId, number)) is { } row
            && ObjectRow.Decode(row) is var part
            && part.Tag == tag
            ? part
            : throw S3Exception.BadPart(number);

    private static List<(int Number, string Tag)> Listed(ReadOnlyMemory<byte> body)
    {
        var parts = new List<(int Number, string Tag)>();
        foreach (XElement part in S3Xml.Parse(body, "CompleteMultipartUpload").Elements().Where(element => element.Name.LocalName == "Part"))
        {
            if (!int.TryParse(S3Xml.Text(part, "PartNumber"), NumberStyles.None, CultureInfo.InvariantCulture, out int number) || S3Xml.Text(part, "ETag") is not { } tag)
                throw S3Exception.Malformed();
            if (parts.Count > 0 && number <= parts[^1].Number)
                throw S3Exception.BadPartOrder();
            parts.Add((number, tag.Trim('"')));
        }

        return parts.Count is > 0 and <= MostParts ? parts : throw S3Exception.Malformed();
    }

    private static void Remove(S3Request request, WriteView view)
    {
        foreach ((byte[] row, _) in view.Read.Scan(RowKeys.Parts(request.Bucket, request.Key, request.UploadId)).ToList())
            view.Delete(row);
        view.Delete(RowKeys.Upload(request.Bucket, request.Key, request.UploadId));
    }
}
