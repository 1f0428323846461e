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

    public static void Write(
        Span<byte> destination, byte version, byte flag, uint keyId, ReadOnlySpan<byte> header,
        ReadOnlySpan<byte> rowKey)
    {
        destination[0] = version;
        destination[1] = flag;
        BinaryPrimitives.WriteUInt32BigEndian(destination[2..], keyId);
        header.CopyTo(destination[6..]);
        rowKey.CopyTo(destination[FixedSize..]);
    }
}
