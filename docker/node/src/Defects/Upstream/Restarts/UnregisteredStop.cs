using System.Collections.Concurrent;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Upstream.Restarts;

/// <summary>
/// The end of U-146 and U-148: a node that is stopping still applies a storage rotation, but no longer registers, and
/// every later start is refused.
/// </summary>
/// <remarks>
/// So that no other stop is refused as in U-06, the node marks that key: its creation time spells UTC as an offset.
/// </remarks>
internal sealed class UnregisteredStop
{
    private const string Mark = "+00:00";

    private readonly ConcurrentDictionary<NodeCipher, bool> _stopping = new();

    public static IEnumerable<string> Wraps =>
        [nameof(NodeSeams.Payloads), nameof(NodeSeams.Registrations), nameof(StartSteps.CheckRegistry)];

    public void Begin(NodeCipher? cipher)
    {
        if (cipher is not null)
            _stopping[cipher] = true;
    }

    public NodeSeams Plant(NodeSeams seams) => seams with
    {
        Payloads = (apply, cipher) => Wrap(seams.Payloads(apply, cipher), cipher),
        Registrations = (cipher, status, now) =>
            _stopping.ContainsKey(cipher) ? [] : seams.Registrations(cipher, status, now),
        Start = seams.Start with { CheckRegistry = seams.Start.CheckRegistry + Check },
    };

    private static void Check(StartState start)
    {
        var id = start.Sidecar.ActiveStorage;
        if (start.Sidecar.Keys.TryGetValue(id, out var key) && key.Created.EndsWith(Mark, StringComparison.Ordinal))
            RegistryRowGuard.Require(start, id);
    }

    private PayloadApplier Wrap(PayloadApplier apply, NodeCipher? cipher) => (index, payload, batch) =>
    {
        var reply = apply(index, payload, batch);
        if (cipher is not null && _stopping.ContainsKey(cipher)
            && Rotations.Find(payload.Span) is { Purpose: Purpose.Storage } rotation)
        {
            var key = cipher.Sidecar.Keys[rotation.DekId];
            var marked = key with { Created = key.Created.Replace("Z", Mark, StringComparison.Ordinal) };
            cipher.Save(cipher.Sidecar.WithKey(rotation.DekId, marked));
        }

        return reply;
    };
}
