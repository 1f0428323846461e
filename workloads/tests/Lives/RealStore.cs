using System.IO.Compression;
using Elastickv.Jepsen.Checker.Disks.Lives;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Workloads.Lives;

namespace Elastickv.Jepsen.Workloads.Tests.Lives;

/// <summary>The store, sidecar and KEK of elastickv 1b8cafce2 after the storage cutover and a rotation.</summary>
internal static class RealStore
{
    public static LifeState State { get; } = Read();

    public static DecodedDisk Decode(LifeState state) => state.Audit.Add(state.Images).Disk;

    private static LifeState Read()
    {
        using var packed = new GZipStream(
            typeof(RealStore).Assembly.GetManifestResourceStream("store-1b8cafce2.tar.gz")!,
            CompressionMode.Decompress);
        using var tar = new MemoryStream();
        packed.CopyTo(tar);
        tar.Position = 0;
        using var archive = TarImage.Read(tar);
        var image = archive.Image("n1", "final", "n1");
        var files = image.Files.Select(file => DiskFile.Of(file.Path, file.ReadContent().ToArray())).ToList();
        var kek = files.Single(file => file.Name == "kek").ReadContent();
        image = image with { Files = [.. files.Where(file => file.Name != "kek")] };
        return new([image], new LifeAudit([kek]).Add([image]).Audit, new(kek)) { Life = Life.Parse("lone") };
    }
}
