using System.Collections.Immutable;
using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// The key rotations in the captured Raft logs, each with its index, term and new key. Lost and rejected ones are
/// excluded.
/// </summary>
internal sealed class Rotations(CommittedLog committed)
{
    private readonly Dictionary<KeyPurpose, ImmutableArray<(ulong Index, ulong Term, uint Key)>> _ofPurpose = [];

    /// <summary>
    /// The index of the first entry in an unknown format. That entry may be a rotation, so the active keys after it are
    /// unknown.
    /// </summary>
    private ulong _firstUnknown = ulong.MaxValue;

    public static Rotations Of(RunRecord run, DiskKeys keys, CommittedLog committed)
    {
        var rotations = new Rotations(committed);
        var refused = new RefusedKeyChanges(run, keys);
        var found = new SortedDictionary<ulong, (ulong Term, KeyPurpose Purpose, uint Key)>();
        foreach (var image in run.Disks)
        {
            var entries = KeyEntries.Of(image, keys);
            rotations._firstUnknown = Math.Min(rotations._firstUnknown, entries.FirstUnknown);
            foreach (var entry in entries.All)
            {
                // Among competing entries at an index, the highest term is the most likely to commit.
                if (!committed.IsLost(entry) && OpenedEntries.EncryptionOf(entry, keys) is { Kind: EncryptionEntryKind.Rotation } rotation
                    && !refused.Contains(rotation) && !(found.TryGetValue(entry.Index, out var known) && known.Term >= entry.Term))
                    found[entry.Index] = (entry.Term, rotation.Purpose, rotation.KeyId);
            }
        }

        foreach (var purpose in found.GroupBy(entry => entry.Value.Purpose))
            rotations._ofPurpose[purpose.Key] = [.. purpose.Select(entry => (entry.Key, entry.Value.Term, entry.Value.Key))];
        return rotations;
    }

    /// <summary>The index of the first rotation of the storage or Raft key; 0 if no log holds one.</summary>
    public ulong First(KeyPurpose purpose) => _ofPurpose.TryGetValue(purpose, out var rotations) ? rotations[0].Index : 0;

    /// <summary>
    /// Returns the last rotation of the storage or Raft key. Null if the logs hold none, or contain an entry of unknown
    /// format.
    /// </summary>
    public (ulong Index, ulong Term, uint Key)? Last(KeyPurpose purpose) =>
        _firstUnknown == ulong.MaxValue && _ofPurpose.TryGetValue(purpose, out var rotations) ? rotations[^1] : null;

    /// <summary>Returns the rotation that introduced a key, or null if no log holds it.</summary>
    public (ulong Index, ulong Term, uint Key)? Of(KnownKey key) =>
        _ofPurpose.TryGetValue(key.Purpose, out var rotations) && rotations.Any(rotation => rotation.Key == key.Id) ? rotations.First(rotation => rotation.Key == key.Id) : null;

    /// <summary>
    /// Returns the rotation that replaced <c>key</c> before <c>index</c>. Null if there is none, or an earlier entry
    /// has an unknown format.
    /// </summary>
    public (ulong Index, ulong Term, uint Key)? Retired(KnownKey key, ulong index)
    {
        if (index > _firstUnknown || !_ofPurpose.TryGetValue(key.Purpose, out var rotations))
            return null;

        // Without the rotation that introduced the key, order by key id.
        var broughtAt = Of(key)?.Index;
        (ulong Index, ulong Term, uint Key)? retired = null;
        foreach (var rotation in rotations.Where(rotation => rotation.Index < index
            && (broughtAt is { } brought ? rotation.Index >= brought : rotation.Key > key.Id)))
            retired = rotation.Key == key.Id ? null : retired ?? rotation;
        return retired;
    }

    /// <summary>Checks whether an entry was superseded by another leader and can never commit.</summary>
    public bool IsLost(WalEntry entry) => committed.IsLost(entry);

    /// <summary>
    /// The index of the last rotation of the storage or Raft key below <c>index</c>; 0 if there is none.
    /// </summary>
    public ulong Below(KeyPurpose purpose, ulong index)
    {
        ulong below = 0;
        if (_ofPurpose.TryGetValue(purpose, out var rotations))
        {
            foreach (var rotation in rotations)
                below = rotation.Index < index ? rotation.Index : below;
        }

        return below;
    }

    /// <summary>Checks whether any log holds the rotation that introduced a key.</summary>
    public bool Brought(KnownKey key) => Of(key) is not null;
}
