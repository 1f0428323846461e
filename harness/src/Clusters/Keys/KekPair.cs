using System.Security.Cryptography;
using System.Text;

namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>The key-encryption key of a cluster and the one that may replace it (spec §9), 32 bytes each.</summary>
internal sealed record KekPair(ReadOnlyMemory<byte> First, ReadOnlyMemory<byte> Next)
{
    /// <summary>Creates random KEK files at <c>PATH</c> and <c>PATH-next</c>. Fails if either exists.</summary>
    public static KekPair Create(string path) => new(KekFile.Create(path), KekFile.Create($"{path}-next"));

    /// <summary>Like <see cref="Create(string)"/>, but a seed decides the bytes.</summary>
    internal static KekPair Create(string path, ulong? seed) => seed is null ? Create(path) : new(
        KekFile.Write(path, SHA256.HashData(Encoding.ASCII.GetBytes($"kek {seed}"))),
        KekFile.Write($"{path}-next", SHA256.HashData(Encoding.ASCII.GetBytes($"next kek {seed}"))));
}
