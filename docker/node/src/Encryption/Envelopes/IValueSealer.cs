namespace Elastickv.Node.Encryption.Envelopes;

/// <summary>Encrypts and decrypts stored values. Whether to encrypt is decided at each write.</summary>
public interface IValueSealer
{
    /// <summary>Whether a value written now is sealed (spec §2.6).</summary>
    bool IsSealing { get; }

    /// <summary>Returns the maximum envelope size for a value of this length.</summary>
    int SealedSize(int valueLength);

    /// <summary>Seals a value and returns the length of the envelope.</summary>
    /// <param name="header">The 9 header bytes as they will be stored.</param>
    /// <param name="destination">At least <see cref="SealedSize"/> bytes.</param>
    int Seal(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> value, Span<byte> destination);

    /// <summary>Opens the body of a row whose header says it is encrypted.</summary>
    /// <exception cref="EncryptionException">The body cannot be opened; the value must not be reported as missing.</exception>
    byte[] Open(ReadOnlySpan<byte> header, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body);

    /// <summary>Checks whether a row marked as cleartext actually holds an envelope (spec §2.7).</summary>
    bool IsRebadged(ulong expireAt, ReadOnlySpan<byte> rowKey, ReadOnlySpan<byte> body);
}
