namespace Elastickv.Node.Encryption.Keys;

/// <summary>A key encryption key, in this process or in a key service.</summary>
internal interface IKek
{
    /// <exception cref="KeyServiceException">The service is unreachable or denies access.</exception>
    byte[] Wrap(ReadOnlySpan<byte> dataKey);

    /// <exception cref="EncryptionException">The bytes are not a key that was wrapped under this one.</exception>
    /// <inheritdoc cref="Wrap"/>
    byte[] Unwrap(ReadOnlySpan<byte> wrapped);
}
