using Elastickv.Jepsen.Checker.Formats.Rows;

namespace Elastickv.Jepsen.Checker.Formats.Envelopes;

/// <summary>Builds the AES-GCM associated data (AAD) of envelopes.</summary>
internal static class AssociatedData
{
    public const byte RaftPurpose = (byte)'R';

    /// <summary>
    /// Builds a storage envelope's AAD (spec §2.4): version ‖ flag ‖ BE4 key id ‖ stored nine-byte row header ‖ row
    /// key.
    /// </summary>
    public static byte[] OfStorage(Envelope envelope, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> rowHeader) =>
        [.. envelope.Prefix, .. rowHeader, .. rowKey];

    /// <summary>Builds a raft envelope's AAD (spec §3.1): 'R' ‖ version ‖ BE4 key id.</summary>
    public static byte[] OfRaft(Envelope envelope) => [RaftPurpose, envelope.Version, .. envelope.Prefix[2..]];

    /// <summary>Returns a copy of a row header with its flags reset to those of a live, encrypted row.</summary>
    public static byte[] SealedHeader(ReadOnlySpan<byte> header)
    {
        var copy = header.ToArray();
        copy[0] = RowHeader.SealedLive;
        return copy;
    }
}
