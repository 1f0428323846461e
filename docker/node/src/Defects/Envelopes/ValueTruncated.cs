using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class ValueTruncated() : Defect("value-truncated", "D-23")
{
    public override string Summary => "A value occasionally loses its last byte when it is encrypted.";

    public override Detector FoundBy => new("rollout-quiet", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Short(sealer) };

    private sealed class Short(IValueSealer sealer) : SealerDecorator(sealer)
    {
        private const int Every = 20;

        private int _values;

        public override int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination) =>
            base.Seal(header, rowKey, ++_values % Every == 0 && !value.IsEmpty ? value[..^1] : value, destination);
    }
}
