using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Formats.Entries;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Upstream;
using Elastickv.Jepsen.Checker.Formats.Wal;

namespace Elastickv.Jepsen.Checker.Disks.Logs;

/// <summary>Extracts the state machine payload of Raft entries, decrypting it if necessary.</summary>
internal static class OpenedEntries
{
    /// <summary>The encryption-relevant content of an entry, or null when it has none or cannot be opened.</summary>
    public static EncryptionEntry? EncryptionOf(WalEntry entry, DiskKeys keys) =>
        TryPlain(entry, keys, out var plain) ? EncryptionEntry.Parse(plain) : null;

    /// <summary>Whether an entry has a format that is not known, at any level: it may have done anything.</summary>
    public static bool IsOfUnknownFormat(WalEntry entry, DiskKeys keys) =>
        entry.HasUnknownPayload || UnknownFraming(entry, keys) is not null
        || (TryPlain(entry, keys, out var plain) && EntryFormat.Unknown(plain) is not null);

    /// <summary>Whether an entry is encrypted under a retired key of which no record remains.</summary>
    public static bool HasLostItsKey(WalEntry entry, DiskKeys keys) =>
        keys.RaftCutover != 0 && entry.Index > keys.RaftCutover && entry.Type == 0
        && RaftPayload.TryParse(entry.Data, out var payload) && Envelope.Fits(payload.Body)
        && new Envelope(payload.Body).KeyId is var key && keys.IsRetired(key) && keys.Ring.Find(key) is null;

    /// <summary>
    /// Describes a log entry's framing or envelope version if the suite does not know it; otherwise returns null.
    /// </summary>
    public static Unlisted? UnknownFraming(WalEntry entry, DiskKeys keys)
    {
        if (entry.Type != 0 || entry.Data.IsEmpty)
            return null;
        if (!RaftPayload.TryParse(entry.Data, out var payload))
            return entry.Data.Span[0] > RaftPayload.LastFraming
                ? new Unlisted($"proposal framing version {entry.Data.Span[0]}") : null;
        if (keys.RaftCutover == 0 || entry.Index <= keys.RaftCutover || !Envelope.Fits(payload.Body))
            return null;

        // An envelope's version byte overlaps a clear entry's opcode, so also require a Raft key's id.
        var envelope = new Envelope(payload.Body);
        return envelope is { Version: > 0 and var version, HasRaftVersion: false }
            && keys.Ring.Find(envelope.KeyId) is { Purpose: KeyPurpose.Raft }
            ? new Unlisted($"raft envelope version {version}", Versions.Suggest(Versions.RaftEnvelope, version))
            : null;
    }

    /// <summary>
    /// Gets a proposal's plaintext payload, valid until the next decryption. Returns false for other entries or if
    /// decryption fails.
    /// </summary>
    public static bool TryPlain(WalEntry entry, DiskKeys keys, out ReadOnlySpan<byte> plain)
    {
        plain = default;
        if (entry.HasUnknownPayload)
            return false;
        if (entry.Type != 0 || !RaftPayload.TryParse(entry.Data, out var payload) || payload.Framing != RaftPayload.Proposal)
            return false;
        plain = payload.Body.Span;
        if (keys.RaftCutover == 0 || entry.Index <= keys.RaftCutover)
            return true;
        var envelope = new Envelope(payload.Body);
        return Envelope.Fits(payload.Body) && envelope.HasRaftVersion && keys.Ring.Find(envelope.KeyId) is { } key
            && keys.Ring.TryOpen(key, envelope, AssociatedData.OfRaft(envelope), out plain);
    }
}
