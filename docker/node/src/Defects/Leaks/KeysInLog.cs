using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Leaks;

internal sealed class KeysInLog() : Defect("keys-in-log", "D-101")
{
    public override string Summary => "The node logs every data key that it installs.";

    public override Detector FoundBy => new("rollout-quiet", "canary-scan");

    public override NodeSeams Plant(NodeSeams seams) => seams with { Cipher = parts => new Chatty(parts) };

    private sealed class Chatty(CipherParts parts) : NodeCipher(parts)
    {
        public override SidecarKey Describe(uint id, Purpose purpose, ReadOnlySpan<byte> wrapped, ReadOnlySpan<byte> key)
        {
            Console.Error.WriteLine($"encryption: installed key_id {id}: {Convert.ToHexString(key)}");
            return base.Describe(id, purpose, wrapped, key);
        }
    }
}
