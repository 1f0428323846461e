using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Replicated;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.Storage.Mvcc;

namespace Elastickv.Node.Defects.Replicas;

internal sealed class SealFailureSwallowed() : Defect("seal-failure-swallowed", "H-07")
{
    public override string Summary =>
        "A replica that fails to encrypt a value during apply drops the write and keeps running.";

    public override Detector FoundBy => new("rollout-quiet", "replicas");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Values = sealer => new Failing(sealer),
        Commands = executor => new ErrorSwallowingExecutor(executor),
    };

    private sealed class Failing(IValueSealer sealer) : SealerDecorator(sealer)
    {
        private const int Every = 40;

        /// <summary>
        /// A counter of encrypted values. It starts at random, so that replicas fail on different values.
        /// </summary>
        private int _values = Random.Shared.Next(Every);

        public override int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) =>
            ++_values % Every == 0 ? throw new EncryptionException(EncryptionError.WriteCountExhausted) : base.Seal(header, rowKey, value, destination);
    }

    private sealed class ErrorSwallowingExecutor(ICommandExecutor executor) : ICommandExecutor
    {
        public ReadOnlyMemory<byte> Execute(Request request, IStoreTransaction transaction)
        {
            try
            {
                return executor.Execute(request, transaction);
            }
            catch (EncryptionException)
            {
                return "+OK\r\n"u8.ToArray();
            }
        }
    }
}
