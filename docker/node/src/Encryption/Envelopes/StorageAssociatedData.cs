using System.Buffers.Binary;

namespace Elastickv.Node.Encryption.Envelopes;

/// <summary>
/// Builds a storage envelope's associated data (spec §2.4): <c>version ‖ flag ‖ key_id BE4 ‖ value header 9 ‖ row
/// key</c>. The row key includes the commit timestamp, so a ciphertext cannot move to another key or version, or change
/// its expiry.
/// </summary>
internal static class StorageAssociatedData
{
    public const int FixedSize = 6 + ValueHeader.Size;

    /// <summary>Builds the data in <paramref name="scratch"/>, or in a new array if it does not fit there.</summary>
    public static ReadOnlySpan<byte> Build(
        Span<byte> scratch, byte version, byte flag, uint keyId, scoped ReadOnlySpan<byte> header,
        scoped ReadOnlySpan<byte> rowKey)
    {
        var size = FixedSize + rowKey.Length;
        var destination = size <= scratch.Length ? scratch[..size] : new byte[size];
        destination[0] = version;
        destination[1] = flag;
        BinaryPrimitives.WriteUInt32BigEndian(destination[2..], keyId);
        header.CopyTo(destination[6..]);
        rowKey.CopyTo(destination[FixedSize..]);
        return destination;
    }
}
