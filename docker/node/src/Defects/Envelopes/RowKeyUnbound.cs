using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class RowKeyUnbound() : Defect("row-key-unbound", "D-12")
{
    public override string Summary =>
        "A value's key is left out of the AAD, so its ciphertext can be moved to another key.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Loose(sealer) };

    private sealed class Loose(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) => base.Seal(header, [], value, destination);

        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) => base.Open(header, [], body);
    }
}
