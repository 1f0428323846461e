using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Carving;

internal sealed class CarvedFileTests
{
    private const string Path = "data/n1/unheard-of";

    private static readonly byte[] Value = SHA256.HashData("value"u8);

    [TestCase("varint")]
    [TestCase("little 4")]
    [TestCase("little 8")]
    [TestCase("big 4")]
    [TestCase("big 8")]
    [TestCase("log")]
    [TestCase("table")]
    [TestCase("table inside")]
    [TestCase("gzip")]
    [TestCase("log in gzip")]
    [TestCase("base64")]
    public void Rows_are_opened_in_a_file_of_any_name(string format)
    {
        // They span several blocks of a log.
        var rows = Rows(count: 30, padding: 3000);
        var found = Carve(format switch
        {
            "log" => Sketch.StoreLog(2, 1, rows),
            "table" => ForgedTable.Of(rows, format: 4),
            "table inside" => [1, 2, 3, .. ForgedTable.Of(rows, format: 4), 4, 5],
            "gzip" => [.. "header"u8, .. Pack(Frame(rows, "varint"))],
            "log in gzip" => Pack(Sketch.StoreLog(2, 1, rows)),
            "base64" => Encoding.ASCII.GetBytes($"{{\"rows\":\"{Convert.ToBase64String(Frame(rows, "varint"))}\"}}"),
            _ => Frame(rows, format),
        }).Where(one => one is { IsOpened: true, IsLoose: false }).ToList();

        Assert.That(found.Select(one => (int)one.Nonce.Count), Is.EquivalentTo(Enumerable.Range(1, 30)));
        Assert.That(found.Select(one => (one.IsOfRow, one.Values.Single().Position)), Has.All.EqualTo((true, 3000)));
    }

    [TestCase(9000, 300)]
    [TestCase(2, 3_000_000)]
    public void No_envelope_is_lost_or_doubled_between_windows(int count, int padding)
    {
        var content = Frame(Rows(count, padding), "little 8");

        var found = Carve(content);

        Assert.That(found.Select(one => (int)one.Nonce.Count), Is.EqualTo(Enumerable.Range(1, count)));
        Assert.That(found.TrueForAll(one => one.IsOpened && content[one.Offset + 5] == 1));
    }

    [Test]
    public void An_envelope_without_a_length_or_a_key_still_shows_its_value([Values] bool isCompressed)
    {
        var row = isCompressed
            ? Sketch.Compressed("k", 1, [(byte)Value.Length, (byte)((Value.Length - 1) << 2), .. Value])
            : Sketch.Sealed("k", 1, body: Value);

        var found = Carve(row.Value).Single();

        Assert.That((found.IsOpened, found.Values.Single().Canary.Key), Is.EqualTo((false, "k")));
    }

    private static ForgedRow[] Rows(int count, int padding)
    {
        byte[] body = [.. new byte[padding], .. Value];
        return [.. Enumerable.Range(1, count).Select(at => Sketch.Sealed($"k{at:0000}", (ulong)at, body: body))];
    }

    private static byte[] Frame(ForgedRow[] rows, string format)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        foreach (var part in rows.SelectMany(row => new[] { row.Key, row.Value }))
        {
            var width = format[^1] - '0';
            if (format == "varint")
                writer.Write7BitEncodedInt(part.Length);
            else if (format.StartsWith("big", StringComparison.Ordinal))
                writer.Write(ForgedSnapshot.Big((ulong)part.Length).AsSpan(^width));
            else
                writer.Write(ForgedSnapshot.Little((ulong)part.Length).AsSpan(0, width));
            writer.Write(part);
        }

        return bytes.ToArray();
    }

    private static byte[] Pack(byte[] plain)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest))
            gzip.Write(plain);
        return packed.ToArray();
    }

    private static List<CarvedEnvelope> Carve(byte[] content)
    {
        var run = Sketch.Run(Sketch.Node("n1").WithFile(Path, content)) with
        {
            Canaries = [new Canary(Phase.Phase1, "k", Value, Acked: true)],
        };
        return [.. CarvedFile.In(run, CancellationToken.None).Single(file => file.Path == Path).Envelopes];
    }
}
