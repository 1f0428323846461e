using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class HeaderUnbound() : Defect("header-unbound", "D-15")
{
    public override string Summary => "A value's header is left out of the AAD, so its expiry time can be forged.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Loose(sealer) };

    private sealed class Loose(IValueSealer sealer) : SealerDecorator(sealer)
    {
        private static ReadOnlySpan<byte> Blank => new byte[ValueHeader.Size];

        public override int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) => base.Seal(Blank, rowKey, value, destination);

        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) => base.Open(Blank, rowKey, body);
    }
}
