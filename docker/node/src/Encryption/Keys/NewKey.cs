using System.Security.Cryptography;

namespace Elastickv.Node.Encryption.Keys;

/// <summary>Generates data keys and exposes them only wrapped.</summary>
internal static class NewKey
{
    /// <summary>A fresh random DEK, wrapped (spec §1.4).</summary>
    public static byte[] Wrap(KekWrapper kek)
    {
        Span<byte> key = stackalloc byte[DataKey.Size];
        try
        {
            RandomNumberGenerator.Fill(key);
            return kek.Wrap(key);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }
}
