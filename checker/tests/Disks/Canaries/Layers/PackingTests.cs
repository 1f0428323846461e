using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>The streams hold the letters from A to P.</summary>
internal sealed class PackingTests
{
    internal const string Letters = "4142434445464748494A4B4C4D4E4F50";
    internal const string Zstandard = "28B52FFD2010810000" + Letters;
    internal const string Bzip2 = "425A6831314159265359AC2907CF00000006003FFFC0002000228C980014C00134CF00FC8D159E26AF345DC914E14242B0A41F3C";
    internal const string Xz = "FD377A585A000004E6D6B446020021010C0000008F98419C01000F" + Letters + "0046C650AA7467FE8200012810E50B6C601FB6F37D010000000004595A";

    [Test]
    public void Every_compression_format_has_a_name_and_only_three_can_match_by_chance()
    {
        Packing[] all =
        [
            Packing.Gzip, Packing.Zlib, Packing.Deflate, Packing.Zstandard, Packing.Xz, Packing.Lz4,
            Packing.Snappy, Packing.SnappyBlock, Packing.Bzip2, Packing.Lzip, Packing.Zip, Packing.Brotli,
        ];
        var names = all.ToLookup(packing => packing.IsMarked, packing => packing.Name);

        Assert.That(string.Join(", ", names[false]), Is.EqualTo("a zlib stream, a deflate stream, a snappy block"));
        Assert.That(
            string.Join(", ", names[true]),
            Is.EqualTo("a gzip stream, a zstd stream, an xz stream, an lz4 stream, a snappy stream, a bzip2 stream, an lzip stream, a zip archive, a brotli stream"));
    }

    [Test]
    public void A_truncated_zstd_stream_yields_its_available_bytes()
    {
        using var stream = Packing.Zstandard.Unpack(new MemoryStream(Convert.FromHexString(Zstandard[..^2])))!;
        var plain = new byte[100];

        Assert.That(plain[..stream.Read(plain)], Is.EqualTo(Views.Bytes(Views.Sixteen[..^1])));
    }

    [Test]
    public void Bzip2_unpacking_stops_at_the_end_of_the_first_stream() => Assert.That(Unpack(Packing.Bzip2, Bzip2 + Bzip2), Is.EqualTo(Views.Sixteen));

    private static string Unpack(Packing packing, string hex)
    {
        using var plain = new StreamReader(packing.Unpack(new MemoryStream(Convert.FromHexString(hex)))!);
        return plain.ReadToEnd();
    }
}
