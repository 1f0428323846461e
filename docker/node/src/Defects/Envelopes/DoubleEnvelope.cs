using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class DoubleEnvelope() : Defect("double-envelope", "D-22")
{
    public override string Summary => "Values are encrypted twice, one envelope inside another.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Twice(sealer) };

    private sealed class Twice(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override int SealedSize(int valueLength) => base.SealedSize(base.SealedSize(valueLength));

        public override int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination)
        {
            var inner = new byte[base.SealedSize(value.Length)];
            return base.Seal(header, rowKey, inner.AsSpan(0, base.Seal(header, rowKey, value, inner)), destination);
        }

        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) =>
            base.Open(header, rowKey, base.Open(header, rowKey, body));
    }
}
