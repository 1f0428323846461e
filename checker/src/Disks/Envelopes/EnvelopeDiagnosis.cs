using Elastickv.Jepsen.Checker.Disks.Keys;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Disks.Envelopes;

/// <summary>Says what is wrong with an envelope that does not open: whether it opens when bound to something else, or under another key.</summary>
internal static class EnvelopeDiagnosis
{
    /// <summary>Tries what a storage envelope may have been bound to by mistake.</summary>
    public static (string Why, string Variant) OfStorage(KeyRing ring, KnownKey key, Envelope envelope, StoredRow row)
    {
        var header = row.Value.Span[..RowHeader.Size];
        var rowKey = row.Key.Span;
        var tries = new (string Says, string Variant, byte[] Bound)[]
        {
            ("its header was changed: it was sealed without an expiry",
                "expiry changed",
                AssociatedData.OfStorage(envelope, rowKey, Unexpiring())),
            ("it is not bound to the row's header", "header not bound", [.. envelope.Prefix, .. rowKey]),
            ("it is not bound to the row's key", "row key not bound", [.. envelope.Prefix, .. header]),
            ("it is not bound to the version", "version not bound", AssociatedData.OfStorage(envelope, row.UserKey.Span, header)),
            ("it is not bound to version, flag and key id", "prefix not bound", [.. header, .. rowKey]),
            ("it is bound to nothing", "nothing bound", []),
            ("it is a raft envelope", "raft envelope in a row", AssociatedData.OfRaft(envelope)),
        };
        return Try(ring, key, envelope, tries) ?? OtherKey(ring, key, envelope, AssociatedData.OfStorage(envelope, rowKey, header))
            ?? ("it was changed, or belongs to another row", "changed");
    }

    /// <summary>Tries what a raft envelope may have been bound to by mistake.</summary>
    public static (string Why, string Variant) OfRaft(KeyRing ring, KnownKey key, Envelope envelope)
    {
        var tries = new (string Says, string Variant, byte[] Bound)[]
        {
            ("it is not bound to its purpose", "purpose not bound", [.. envelope.Prefix[..1], .. envelope.Prefix[2..]]),
            ("it is bound to version, flag and key id instead of its purpose",
                "prefix bound instead of purpose",
                envelope.Prefix.ToArray()),
            ("it is bound to nothing", "nothing bound", []),
        };
        return Try(ring, key, envelope, tries)
            ?? OtherKey(ring, key, envelope, AssociatedData.OfRaft(envelope))
            ?? ("it was changed", "changed");
    }

    private static byte[] Unexpiring()
    {
        var header = new byte[RowHeader.Size];
        header[0] = RowHeader.SealedLive;
        return header;
    }

    private static (string Why, string Variant)? Try(
        KeyRing ring,
        KnownKey key,
        Envelope envelope,
        (string Says, string Variant, byte[] Bound)[] tries)
    {
        foreach (var (says, variant, bound) in tries)
        {
            if (ring.TryOpen(key, envelope, bound, out _))
                return (says, variant);
        }

        return null;
    }

    private static (string Why, string Variant)? OtherKey(KeyRing ring, KnownKey key, Envelope envelope, byte[] bound)
    {
        foreach (var other in ring.Keys)
        {
            if (other.Id != key.Id && ring.TryOpen(other, envelope, bound, out _))
                return ($"it is sealed under the {other.Purpose} key {other.Id}", "another key");
        }

        return null;
    }
}
