using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Logs;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>
/// Checks that entries use the new Raft key after its last rotation, apart from proposals already in flight (see
/// <see cref="LateRounds"/>). A few entries under the old key and none under the new one are inconclusive.
/// </summary>
internal sealed class RotationEffect(DiskKeys keys, Rotations rotations, AuditNotes notes)
{
    private readonly Dictionary<DiskImage, ulong> _late = new(ReferenceEqualityComparer.Instance);
    private readonly Dictionary<DiskImage, LateRounds> _rounds = new(ReferenceEqualityComparer.Instance);
    private readonly HashSet<DiskImage> _reported = new(ReferenceEqualityComparer.Instance);
    private long _old;
    private long _new;

    /// <summary>Checks the next decrypted entry of a log for late use of the replaced key.</summary>
    public void Take(DiskImage image, WalLog log, WalEntry entry, KnownKey key, Nonce nonce, ReadOnlyMemory<byte> plain = default)
    {
        var last = rotations.Last(KeyPurpose.Raft);
        if (last is null)
            return;
        var rotation = last.Value;
        if (entry.Index <= rotation.Index || entry.Term < rotation.Term || rotations.IsLost(entry))
            return;

        // The key may also be that of a later rotation, which no log holds any more.
        if (key.Id == rotation.Key || rotations.Retired(key, entry.Index) is null)
        {
            _new++;
            return;
        }

        _old++;
        if (!_rounds.TryGetValue(image, out var rounds))
            _rounds[image] = rounds = new LateRounds();
        if (!_reported.Contains(image) && rounds.Take(log, entry, plain) is { } proof)
        {
            Report(image, entry,
                $"entry {entry.Index} in the Raft log of {image.Node} is encrypted with key {key.Id}, although key "
                    + $"{rotation.Key} had replaced it at index {rotation.Index} and {proof}");
        }

        if (log.Committed < rotation.Index || nonce.Node != keys.IdentityOf(image).Short)
            return;
        var late = _late[image] = _late.GetValueOrDefault(image) + 1;
        if (late > RetiredKeys.InFlight)
            Report(image, entry,
                $"{image.Node} encrypted more than {RetiredKeys.InFlight} entries with key {key.Id} after it knew that "
                    + $"key {rotation.Key} had replaced it at index {rotation.Index}");
    }

    /// <summary>
    /// Reports an inconclusive result if only old keys were used after the rotation. Call after all logs are read.
    /// </summary>
    public void Close()
    {
        if (_old > 0)
            notes.Count("old-key-entries", _old);
        if (_old > 0 && _new == 0 && rotations.Last(KeyPurpose.Raft) is { } rotation)
            notes.Doubt(new Finding(EnvelopeKinds.RotationWithoutEffect,
                $"no entry in any Raft log is encrypted with key {rotation.Key}, which should have replaced the "
                    + $"previous key at index {rotation.Index}"));
    }

    private void Report(DiskImage image, WalEntry entry, string message)
    {
        if (!_reported.Add(image))
            return;
        notes.Violation(new Finding(EnvelopeKinds.RotationWithoutEffect, message)
        {
            Node = image.Node,
            Capture = image.Label,
            File = entry.File,
            Offset = entry.Offset,
        });
    }
}
