namespace Elastickv.Jepsen.Harness.Clusters.Keys;

/// <summary>The key-encryption key of a cluster and the one that may replace it (spec §9), 32 bytes each.</summary>
public sealed record KekPair(ReadOnlyMemory<byte> First, ReadOnlyMemory<byte> Next)
{
    /// <summary>Creates random KEK files at <c>PATH</c> and <c>PATH-next</c>. Fails if either exists.</summary>
    public static KekPair Create(string path) => new(KekFile.Create(path), KekFile.Create($"{path}-next"));
}
