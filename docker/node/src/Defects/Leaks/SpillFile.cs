using Elastickv.Node.Defects.Decorators;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Leaks;

internal sealed class SpillFile() : Defect("spill-file", "D-104")
{
    public override string Summary => "Values are written as cleartext to a temporary file before they are encrypted.";

    public override Detector FoundBy => new("rollout-quiet", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Cipher = parts =>
        {
            _path = Path.Combine(Path.GetDirectoryName(parts.File.Path)!, "values.tmp");
            return new NodeCipher(parts);
        },
        Values = sealer => new Spilling(sealer, _path),
    };

    private string _path = "";

    private sealed class Spilling(IValueSealer sealer, string path) : SealerDecorator(sealer)
    {
        public override int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination)
        {
            File.AppendAllBytes(path, value);
            return base.Seal(header, rowKey, value, destination);
        }
    }
}
