using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Data;

internal sealed class ConditionCheckedEarly() : Defect("condition-checked-early", "D-35")
{
    /// <summary>The window within which two puts count as concurrent: 2 ms in hybrid logical clock units.</summary>
    private const ulong InFlight = 2 << 16;

    public override string Summary => "Two conditional S3 puts of a missing object both succeed if they arrive together.";

    public override Detector FoundBy => new("s3-requests", "s3-model");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Commands = executor => new Racing(executor) };

    private sealed class Racing(ICommandExecutor executor) : ICommandExecutor
    {
        private EarlyView? _last;

        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            if (request.WordsOf("!s3|write") is not [_, var operation, ..] || !operation.Span.SequenceEqual("PutObject"u8))
                return executor.Execute(request, transaction);
            var unseen = request.Timestamp - _last?.Timestamp <= InFlight ? _last!.Created : null;
            return executor.Execute(request, _last = new EarlyView(transaction, request.Timestamp, unseen));
        }
    }

    /// <summary>A transaction that cannot see the row created by the preceding put.</summary>
    private sealed class EarlyView(IStoreTransaction transaction, ulong timestamp, byte[]? unseen)
        : TransactionDecorator(transaction)
    {
        public ulong Timestamp => timestamp;

        public byte[]? Created { get; private set; }

        public override byte[]? Get(ReadOnlySpan<byte> userKey, ulong now)
        {
            var row = base.Get(userKey, now);
            Created = row is null ? userKey.ToArray() : Created;
            return userKey.SequenceEqual(unseen) ? null : row;
        }
    }
}
