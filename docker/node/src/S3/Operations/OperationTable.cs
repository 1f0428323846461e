using System.Collections.Frozen;
using Elastickv.Node.Redis.Data;
using Elastickv.Node.S3.Values;

namespace Elastickv.Node.S3.Operations;

/// <summary>Maps S3 operation names to their handlers.</summary>
internal static class OperationTable
{
    public static FrozenDictionary<string, Func<S3Request, ReadView, S3Answer>> Reads { get; } = new Dictionary<string, Func<S3Request, ReadView, S3Answer>>
    {
        ["ListBuckets"] = BucketOperations.List,
        ["HeadBucket"] = BucketOperations.Head,
        ["ListObjectsV2"] = ListOperation.List,
        ["GetObject"] = ObjectOperations.Get,
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public static FrozenDictionary<string, Func<S3Request, WriteView, S3Answer>> Writes { get; } = new Dictionary<string, Func<S3Request, WriteView, S3Answer>>
    {
        ["CreateBucket"] = BucketOperations.Create,
        ["DeleteBucket"] = BucketOperations.Delete,
        ["PutObject"] = ObjectOperations.Put,
        ["CopyObject"] = ObjectOperations.Copy,
        ["DeleteObject"] = ObjectOperations.Delete,
        ["CreateMultipartUpload"] = UploadOperations.Create,
        ["UploadPart"] = UploadOperations.Put,
        ["CompleteMultipartUpload"] = UploadOperations.Complete,
        ["AbortMultipartUpload"] = UploadOperations.Abort,
    }.ToFrozenDictionary(StringComparer.Ordinal);
}
