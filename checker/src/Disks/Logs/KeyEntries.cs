using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Disks.Walks;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>
/// The encryption control entries of one Raft log. Cached, because finding them requires decrypting the whole log.
/// </summary>
internal sealed class KeyEntries
{
    // What cannot be read here is reported by the checker of envelopes.
    private KeyEntries(DiskImage image, DiskKeys keys) => DiskWalk.Entries(image, new AuditNotes(), entry =>
    {
        var isOpen = OpenedEntries.TryPlain(entry, keys, out var plain);
        if (isOpen && EntryFormat.IsEncryption(plain))
            All.Add(entry);
        if (entry.HasUnknownPayload || OpenedEntries.UnknownFraming(entry, keys) is not null
            || (isOpen && EntryFormat.Unknown(plain) is not null))
            FirstUnknown = Math.Min(FirstUnknown, entry.Index);
    });

    /// <summary>The encryption control entries in write order, committed or not.</summary>
    public List<WalEntry> All { get; } = [];

    /// <summary>
    /// The index of the first entry in an unknown format; <c>ulong.MaxValue</c> if there is none. Such an entry may
    /// have changed the keys.
    /// </summary>
    public ulong FirstUnknown { get; private set; } = ulong.MaxValue;

    public static KeyEntries Of(DiskImage image, DiskKeys keys) =>
        Derived.From(ReplicaProgress.Of(image), (keys.RaftCutover, keys.Ring.Identity), () => new KeyEntries(image, keys));
}
