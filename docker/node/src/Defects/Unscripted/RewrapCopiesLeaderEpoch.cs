using Elastickv.Node.Logging;
using Elastickv.Node.Seams;
using Elastickv.Node.StateMachine;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.StateMachine.Rollout;

namespace Elastickv.Node.Defects.Unscripted;

/// <summary>
/// A rewrap replaces each replica's record of the active storage key by the leader's, with the leader's local epoch. A
/// replica that has restarted more often than the leader refuses its next start.
/// Modelled on https://github.com/percona/postgres/pull/225.
/// </summary>
internal sealed class RewrapCopiesLeaderEpoch(NodeLog log) : UnscriptedDefect("rewrap-copies-leader-epoch", log)
{
    public override NodeSeams Plant(NodeSeams seams) => seams with
    {
        Payloads = (apply, cipher) =>
            cipher is null ? seams.Payloads(apply, cipher) : Wrap(seams.Payloads(apply, cipher), cipher),
    };

    private PayloadApplier Wrap(PayloadApplier apply, NodeCipher cipher) => (index, payload, batch) =>
    {
        var isNew = index > cipher.Sidecar.RaftAppliedIndex;
        var reply = apply(index, payload, batch);
        if (isNew && payload.Span[0] == (byte)Opcode.Rotation
            && RotationEntry.Decode(payload.Span) is { Subtag: RotationSubtag.RewrapDeks } entry)
            CopyEpoch(cipher, entry);
        return reply;
    };

    private void CopyEpoch(NodeCipher cipher, RotationEntry entry)
    {
        var epoch = entry.Proposer.LocalEpoch;
        if (!cipher.Sidecar.Keys.TryGetValue(entry.DekId, out var key) || key.LocalEpoch == epoch)
            return;
        cipher.Save(cipher.Sidecar.WithKey(entry.DekId, key with { LocalEpoch = epoch }));
        if (epoch < key.LocalEpoch)
            ReportTriggered();
    }
}
