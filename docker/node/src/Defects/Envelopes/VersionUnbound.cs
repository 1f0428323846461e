using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;
using Elastickv.Node.Storage.Rows;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class VersionUnbound() : Defect("version-unbound", "D-13")
{
    public override string Summary =>
        "A value's commit timestamp is left out of the AAD, so an older version can replace a newer one.";

    public override Detector FoundBy => new("rollout-quiet", "envelopes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Loose(sealer) };

    private sealed class Loose(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override int Seal(
            ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) =>
            base.Seal(header, rowKey[..^RowKey.SuffixSize], value, destination);

        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body) => base.Open(header, rowKey[..^RowKey.SuffixSize], body);
    }
}
