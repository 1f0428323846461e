using System.Buffers.Binary;

namespace Elastickv.Node.Redis.Data;

/// <summary>
/// The internal keys of Redis values (spec §2.2). Strings, list items and TTLs carry the user key bare; the element keys of hashes, sets and
/// sorted sets carry its length (BE4) first, so that one user key cannot be taken for the beginning of another.
/// </summary>
public static class KeyLayout
{
    /// <summary>The stack buffer size for building row keys; longer keys use the heap.</summary>
    public const int StackBytes = 256;

    private const int ListSequenceBytes = 8;

    public static ReadOnlySpan<byte> String(ReadOnlySpan<byte> key, Span<byte> buffer) => Join("!redis|str|"u8, key, buffer);

    /// <summary>Returns the key of the TTL row, which holds BE8 Unix milliseconds.</summary>
    public static ReadOnlySpan<byte> Ttl(ReadOnlySpan<byte> key, Span<byte> buffer) => Join("!redis|ttl|"u8, key, buffer);

    /// <summary>Returns the key of a list's meta row: BE8 head ‖ BE8 tail ‖ BE8 length.</summary>
    public static ReadOnlySpan<byte> ListMeta(ReadOnlySpan<byte> key, Span<byte> buffer) => Join("!lst|meta|"u8, key, buffer);

    /// <summary>Returns a list item's row key. The sequence's sign bit is flipped so keys sort numerically.</summary>
    public static ReadOnlySpan<byte> ListItem(ReadOnlySpan<byte> key, long sequence, Span<byte> buffer)
    {
        ReadOnlySpan<byte> prefix = "!lst|itm|"u8;
        Span<byte> target = Reserve(prefix.Length + key.Length + ListSequenceBytes, buffer);
        prefix.CopyTo(target);
        key.CopyTo(target[prefix.Length..]);
        BinaryPrimitives.WriteInt64BigEndian(target[(prefix.Length + key.Length)..], sequence ^ long.MinValue);
        return target;
    }

    /// <summary>
    /// Returns the key prefix of upstream's uncompacted list deltas. Key suffix: BE8 commit ts ‖ BE4 number; value: BE8
    /// head ‖ BE8 length.
    /// </summary>
    public static byte[] ListDeltas(ReadOnlySpan<byte> key) => Sized("!lst|meta|d|"u8, key, default);

    /// <summary>Returns the key of the row holding a hash's BE8 field count.</summary>
    public static byte[] HashMeta(ReadOnlySpan<byte> key) => Sized("!hs|meta|"u8, key, default);

    public static byte[] HashDeltas(ReadOnlySpan<byte> key) => Sized("!hs|meta|d|"u8, key, default);

    public static byte[] HashField(ReadOnlySpan<byte> key, ReadOnlySpan<byte> field) => Sized("!hs|fld|"u8, key, field);

    /// <summary>Returns the key of the row holding a set's BE8 member count.</summary>
    public static byte[] SetMeta(ReadOnlySpan<byte> key) => Sized("!st|meta|"u8, key, default);

    public static byte[] SetDeltas(ReadOnlySpan<byte> key) => Sized("!st|meta|d|"u8, key, default);

    /// <summary>Returns a set member's row key; its value is empty.</summary>
    public static byte[] SetMember(ReadOnlySpan<byte> key, ReadOnlySpan<byte> member) => Sized("!st|mem|"u8, key, member);

    /// <summary>Returns the key of the row holding a sorted set's BE8 member count.</summary>
    public static byte[] SortedSetMeta(ReadOnlySpan<byte> key) => Sized("!zs|meta|"u8, key, default);

    public static byte[] SortedSetDeltas(ReadOnlySpan<byte> key) => Sized("!zs|meta|d|"u8, key, default);

    /// <summary>Returns the key of the row holding a member's big-endian IEEE 754 score.</summary>
    public static byte[] SortedSetMember(ReadOnlySpan<byte> key, ReadOnlySpan<byte> member) => Sized("!zs|mem|"u8, key, member);

    /// <summary>Returns a score index row's key, ending in sortable score ‖ member; its value is empty.</summary>
    public static byte[] SortedSetScore(ReadOnlySpan<byte> key, ReadOnlySpan<byte> scoreAndMember) => Sized("!zs|scr|"u8, key, scoreAndMember);

    /// <summary>
    /// Returns the key of a stream's meta row: last id (two BE8) ‖ BE8 entry count. This layout is not upstream's.
    /// </summary>
    public static byte[] StreamMeta(ReadOnlySpan<byte> key) => Sized("!stream|meta|"u8, key, default);

    /// <summary>
    /// Returns a stream entry's row key, ending in its id (two BE8). The row holds BE4 length-prefixed fields and
    /// values.
    /// </summary>
    public static byte[] StreamEntry(ReadOnlySpan<byte> key, ReadOnlySpan<byte> id) => Sized("!stream|ent|"u8, key, id);

    private static Span<byte> Join(ReadOnlySpan<byte> prefix, ReadOnlySpan<byte> key, Span<byte> buffer)
    {
        Span<byte> target = Reserve(prefix.Length + key.Length, buffer);
        prefix.CopyTo(target);
        key.CopyTo(target[prefix.Length..]);
        return target;
    }

    private static byte[] Sized(ReadOnlySpan<byte> prefix, ReadOnlySpan<byte> key, ReadOnlySpan<byte> suffix)
    {
        var target = new byte[prefix.Length + sizeof(int) + key.Length + suffix.Length];
        prefix.CopyTo(target);
        BinaryPrimitives.WriteInt32BigEndian(target.AsSpan(prefix.Length), key.Length);
        key.CopyTo(target.AsSpan(prefix.Length + sizeof(int)));
        suffix.CopyTo(target.AsSpan(prefix.Length + sizeof(int) + key.Length));
        return target;
    }

    private static Span<byte> Reserve(int length, Span<byte> buffer) => length <= buffer.Length ? buffer[..length] : new byte[length];
}
