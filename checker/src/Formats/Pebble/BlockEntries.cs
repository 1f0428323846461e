using System.Buffers.Binary;
using Elastickv.Jepsen.Checker.Formats.Bytes;

namespace Elastickv.Jepsen.Checker.Formats.Pebble;

/// <summary>
/// Parses a row-oriented SSTable block: prefix-compressed entries (shared length, unshared length, value length, key
/// suffix, value), then restart points and their count.
/// </summary>
internal static class BlockEntries
{
    private const int RestartSize = sizeof(uint);

    /// <summary>Parses a block's entries. Returns false at the first malformed one, keeping those before it.</summary>
    public static bool TryRead(ReadOnlyMemory<byte> block, List<(byte[] Key, ReadOnlyMemory<byte> Value)> entries)
    {
        if (block.Length < RestartSize)
            return false;
        var restarts = BinaryPrimitives.ReadUInt32LittleEndian(block.Span[^RestartSize..]);
        var end = block.Length - RestartSize - (restarts * (long)RestartSize);
        if (end < 0)
            return false;
        var key = Array.Empty<byte>();
        var cursor = new ByteCursor(block.Span[..(int)end]);
        while (!cursor.IsEmpty)
        {
            if (!cursor.TryVarint(out var shared) || !cursor.TryVarint(out var unshared) || !cursor.TryVarint(out var length)
                || shared > (ulong)key.Length || unshared > int.MaxValue || length > int.MaxValue
                || !cursor.TryTake((int)unshared, out var rest))
            {
                return false;
            }

            var valueAt = (int)end - cursor.Remaining;
            if (!cursor.TryTake((int)length, out _))
                return false;
            key = [.. key.AsSpan(0, (int)shared), .. rest];
            entries.Add((key, block.Slice(valueAt, (int)length)));
        }

        return true;
    }
}
