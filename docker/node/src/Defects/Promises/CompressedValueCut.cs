using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Promises;

internal sealed class CompressedValueCut() : Defect("compressed-value-cut", "D-34")
{
    public override string Summary => "A value loses its last byte when it is decompressed.";

    public override Detector FoundBy => new("operator-commands", "probes");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Cutting(sealer) };

    private sealed class Cutting(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body)
        {
            var value = base.Open(header, rowKey, body);
            return body is [2, 1, ..] ? value[..^1] : value;
        }
    }
}
