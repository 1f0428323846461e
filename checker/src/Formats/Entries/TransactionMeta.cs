using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Entries;

/// <summary>
/// The value of a transaction's first mutation. Version 1 is 01 ‖ BE8 lock lifetime ‖ BE8 commit timestamp ‖ …; version
/// 2, which retries use, is 02 ‖ flags ‖ BE8 length ‖ primary key, and one BE8 for each flag that is set.
/// </summary>
/// <param name="Commit">The version that the transaction's rows get.</param>
/// <param name="Previous">The commit timestamp of the attempt that it repeats, or 0.</param>
internal readonly record struct TransactionMeta(ulong Commit, ulong Previous)
{
    private const byte HasLockLifetime = 1;
    private const byte HasCommit = 2;
    private const byte HasPrevious = 4;

    /// <summary>The key of the mutation. No row is stored under it.</summary>
    public static ReadOnlySpan<byte> Key => "!txn|meta|"u8;

    /// <summary>Whether a value has a version, or flags, that are not known here.</summary>
    public static bool IsOfUnknownFormat(ReadOnlySpan<byte> value) =>
        value is [> 2, ..] or [2, > (HasLockLifetime | HasCommit | HasPrevious), ..];

    /// <summary>Null if the value is malformed or of an unknown format.</summary>
    public static TransactionMeta? Parse(ReadOnlySpan<byte> value)
    {
        var cursor = new ByteCursor(value);
        if (IsOfUnknownFormat(value) || !cursor.TryByte(out var version) || version == 0)
            return null;
        ulong commit = 0, previous = 0;
        if (version == 1)
            return cursor.TryUInt64(out _) && cursor.TryUInt64(out commit) ? new TransactionMeta(commit, 0) : null;
        var isRead = cursor.TryByte(out var flags)
            && cursor.TryUInt64(out var length) && length <= int.MaxValue && cursor.TryTake((int)length, out _)
            && ((flags & HasLockLifetime) == 0 || cursor.TryUInt64(out _))
            && ((flags & HasCommit) == 0 || cursor.TryUInt64(out commit))
            && ((flags & HasPrevious) == 0 || cursor.TryUInt64(out previous));
        return isRead && cursor.IsEmpty ? new TransactionMeta(commit, previous) : null;
    }
}
