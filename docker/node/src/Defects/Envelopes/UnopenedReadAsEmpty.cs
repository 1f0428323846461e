using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;

namespace Elastickv.Node.Defects.Envelopes;

internal sealed class UnopenedReadAsEmpty() : Defect("unopened-read-as-empty", "D-19")
{
    public override string Summary => "A value that fails to decrypt is returned as empty instead of as an error.";

    public override Detector FoundBy => new("damaged-disk", "linearizable");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Values = sealer => new Silent(sealer) };

    private sealed class Silent(IValueSealer sealer) : SealerDecorator(sealer)
    {
        public override byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body)
        {
            try
            {
                return base.Open(header, rowKey, body);
            }
            catch (EncryptionException)
            {
                return [];
            }
        }
    }
}
