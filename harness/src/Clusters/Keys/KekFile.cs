using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Envelopes;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>The file of the key-encryption key: exactly 32 raw bytes, mode 0600 (spec §1.2).</summary>
internal static class KekFile
{
    /// <summary>Makes the file with fresh random bytes and returns them. Fails if it is already there.</summary>
    public static byte[] Create(string path) => Write(path, RandomNumberGenerator.GetBytes(KeyWrap.KeySize));

    internal static byte[] Write(string path, byte[] kek)
    {
        using var file = new FileStream(path, new FileStreamOptions
        {
            Mode = FileMode.CreateNew,
            Access = FileAccess.Write,
            UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite,
        });
        file.Write(kek);
        return kek;
    }
}
