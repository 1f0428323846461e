using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Defects.Upstream.Requests;

internal sealed class CopyStoresNothing() : Defect("copy-stores-nothing", "U-22")
{
    private const string Write = "!s3|write";

    public override string Summary => "An S3 copy is taken for a PutObject, and stores an empty object.";

    public override Detector FoundBy => new("s3-requests", "s3-model");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Commands = executor => new Putting(executor) };

    private sealed class Putting(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) => executor.Execute(
            request.WordsOf(Write) is [_, var operation, var parameters, var body]
            && operation.Span.SequenceEqual("CopyObject"u8)
                ? request.With(Write, ByteString.CopyFromUtf8("PutObject"), parameters, body)
                : request,
            transaction);
    }
}
