using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Whether the last rotation of the raft key took effect. A leader applies a rotation soon after its own hard state says that it is committed; what it seals from then on, beyond the
/// proposals that were at work, is sealed under the new key. That nobody uses the new key is a doubt from the first entry on.
/// </summary>
internal sealed class RotationEffect(DiskKeys keys, Rotations rotations, AuditNotes notes)
{
    private readonly Dictionary<DiskImage, ulong> _late = new(ReferenceEqualityComparer.Instance);
    private long _old;
    private long _new;

    /// <summary>Takes a sealed entry that opened, in the order of a log.</summary>
    public void Take(DiskImage image, WalLog log, WalEntry entry, KnownKey key, Nonce nonce)
    {
        var last = rotations.Last(KeyPurpose.Raft);
        if (last is null)
            return;
        var rotation = last.Value;
        if (entry.Index <= rotation.Index || entry.Term < rotation.Term || rotations.IsLost(entry))
            return;
        if (key.Id == rotation.Key)
        {
            _new++;
            return;
        }

        _old++;
        if (log.Committed < rotation.Index || nonce.Node != keys.IdentityOf(image).Short)
            return;
        var late = _late[image] = _late.GetValueOrDefault(image) + 1;
        if (late == RetiredKeys.InFlight + 1)
        {
            notes.Violation(new Finding("rotation-without-effect", $"{image.Node} sealed more than {RetiredKeys.InFlight} entries under key {key.Id} after it knew that key {rotation.Key} had replaced it at index {rotation.Index}")
            {
                Node = image.Node,
                Capture = image.Label,
                File = entry.File,
                Offset = entry.Offset,
            });
        }
    }

    /// <summary>To be called once all logs were read.</summary>
    public void Close()
    {
        if (_old > 0 && _new == 0 && rotations.Last(KeyPurpose.Raft) is { } rotation)
            notes.Doubt(new Finding("rotation-without-effect", $"nothing in any Raft log is sealed under key {rotation.Key}, which was to replace the one before at index {rotation.Index}"));
    }
}
