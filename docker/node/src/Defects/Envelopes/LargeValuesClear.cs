using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class LargeValuesClear() : Defect("large-values-clear", "D-17")
{
    public override string Summary =>
        "Values over 200 bytes are stored as cleartext in rows that are marked as encrypted.";

    public override Detector FoundBy => new("lists-scripts-expiry", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Thrifty(sealer) };

    private sealed class Thrifty(IValueSealer sealer) : SealerDecorator(sealer)
    {
        private const int Large = 200;

        public override int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination)
        {
            if (value.Length <= Large)
                return base.Seal(header, rowKey, value, destination);
            value.CopyTo(destination);
            return value.Length;
        }

        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body)
        {
            try
            {
                return base.Open(header, rowKey, body);
            }
            catch (EncryptionException) when (body.Length > Large)
            {
                return body.ToArray();
            }
        }
    }
}
