using Elastickv.Node.Encryption;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Upstream.Keys;

/// <summary>
/// Defect: to apply a rotation, each node unwraps every key that it has. Writes wait for all those calls to the key
/// service.
/// </summary>
internal sealed class EveryKeyUnwrapped() : Plantable("U-151")
{
    public override IEnumerable<string> Wraps => [nameof(NodeSeams.Payloads)];

    public override NodeSeams Plant(NodeSeams seams) =>
        seams with { Payloads = (apply, cipher) => Wrap(seams.Payloads(apply, cipher), cipher) };

    private static PayloadApplier Wrap(PayloadApplier apply, NodeCipher? cipher) => (index, payload, batch) =>
    {
        try
        {
            if (cipher is not null && Rotations.Find(payload.Span) is not null)
            {
                foreach (var key in cipher.Sidecar.Keys.Values)
                    cipher.Unwrap(key.Wrapped.AsSpan());
            }
        }
        catch (EncryptionException error)
        {
            throw EncryptionApplier.Halt(index, Opcode.Rotation, error);
        }

        return apply(index, payload, batch);
    };
}
