using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.S3.Rows;
using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Data;

internal sealed class UploadPartsMixedUp() : Defect("upload-parts-mixed-up", "D-35")
{
    public override string Summary =>
        "An S3 multipart upload occasionally stores its first part in place of every other part.";

    public override Detector FoundBy => new("s3-objects", "s3");

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Commands = executor => new IntermittentFaultExecutor(executor, "CompleteMultipartUpload", transaction => new FirstPart(transaction), every: 3) };

    private sealed class FirstPart(IStoreTransaction transaction) : TransactionDecorator(transaction)
    {
        private ReadOnlyMemory<byte>? _first;

        public override byte[]? Get(ReadOnlySpan<byte> userKey, ulong now)
        {
            var row = base.Get(userKey, now);
            if (row is null || !RowKeys.IsPart(userKey))
                return row;
            var part = ObjectRow.Decode(row);
            _first ??= part.Body;
            return (part with { Body = _first.Value }).Encode();
        }
    }
}
