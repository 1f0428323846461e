using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Fixtures;

/// <summary>The captures of a real node's disk, in memory, for a test to spoil.</summary>
internal static class Captured
{
    /// <summary>One of <c>phase0</c>, <c>phase1</c>, <c>phase2</c>, <c>rotated</c>.</summary>
    public static DiskImage Image(string capture)
    {
        using var tar = new MemoryStream(RealNode.Read($"captures/{capture}.tar.gz"));
        using var archive = TarImage.Read(tar);
        var disk = new Disk("n1", capture);
        foreach (var file in archive.Image("n1", capture, "n1").Files)
            disk.With(file.Path, Bytes(file), file.Mode);
        return disk.Image;
    }

    /// <summary>The capture after both rotations with the small files that stand beside log and store, as in a copy of the whole folder.</summary>
    public static DiskImage WholeFolder()
    {
        var image = Image("rotated");
        var snapshot = image.Files.Single(file => file.Name == "00000000000001e1.fsm");
        var small = new Disk("n1")
            .With("data/n1/raft-engine", "etcd\n"u8.ToArray())
            .With("data/n1/etcd-raft-peers.bin", Convert.FromBase64String("RUtWUAAAAAMAAAAAAAAAAQAAAAMIs3sHtVjUwAAAAAACbjEAAAAPMTI3LjAuMC4xOjUwMDUxCLN9B7VY2CYAAAAAAm4zAAAADzEyNy4wLjAuMzo1MDA1MQizfge1WNnZAAAAAAJuMgAAAA8xMjcuMC4wLjI6NTAwNTEAAAAAAA=="))
            .With("data/n1/snap/0000000000000002-00000000000001e1.snap", ForgedSnapshot.Token(0x1e1, SnapshotFile.ChecksumOf(snapshot)!.Value))
            .With("data/n1/fsm.db/MANIFEST-000001", Convert.FromBase64String("oRd3SiAAAQEabGV2ZWxkYi5CeXRld2lzZUNvbXBhcmF0b3IDAgQA"))
            .With("data/n1/fsm.db/OPTIONS-000003", "[Version]\n  pebble_version=0.1\n\n[Options]\n  bytes_per_sync=524288\n"u8.ToArray())
            .With("data/n1/fsm.db/marker.format-version.000003.016", [])
            .With("data/n1/fsm.db/marker.manifest.000001.MANIFEST-000001", []);
        return image with { Files = image.Files.AddRange(small.Image.Files) };
    }

    public static byte[] Bytes(DiskFile file)
    {
        using var content = file.Open();
        using var copy = new MemoryStream();
        content.CopyTo(copy);
        return copy.ToArray();
    }
}
