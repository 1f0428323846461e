using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

/// <summary>In each process, one value that is intact on the disk fails its integrity check, once.</summary>
/// <param name="number">The decryption that fails, counted from 1.</param>
internal sealed class OneDecryptionFails(int number) : Plantable($"decryption-{number}-fails")
{
    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Unlucky(sealer, number) };

    private sealed class Unlucky(IValueSealer sealer, int number) : SealerDecorator(sealer)
    {
        private long _count;

        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) =>
            base.Open(header, rowKey, Interlocked.Increment(ref _count) == number ? [.. body, 0] : body);
    }
}
