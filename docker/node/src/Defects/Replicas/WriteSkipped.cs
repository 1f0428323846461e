using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Replicas;

internal sealed class WriteSkipped() : Defect("write-skipped", "D-153")
{
    public override string Summary => "A replica occasionally applies an entry without its writes.";

    public override Detector FoundBy => new("rollout-quiet", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Commands = executor => new WriteSkippingExecutor(executor) };

    private sealed class WriteSkippingExecutor(ICommandExecutor executor) : ICommandExecutor
    {
        private const int Every = 40;

        /// <summary>Counts requests from a random start, so that each replica skips different ones.</summary>
        private int _requests = Random.Shared.Next(Every / 2);

        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction) =>
            executor.Execute(request, ++_requests % Every == 0 ? new DroppedWrites(transaction) : transaction);
    }
}
