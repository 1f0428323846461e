using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Snapshots;

internal sealed class TablesPartTests
{
    private static readonly byte[] Table = ForgedTable.Of([Sealer.Clear("k", 1, [])]);

    [TestCase("""{"version":1,"last_commit_ts":5,"files":null}""", ExpectedResult = 5UL)]
    [TestCase("""{"version":2,"last_commit_ts":5,"files":[]}""", ExpectedResult = null)]
    [TestCase("""{"version":1,"last_commit_ts":5,"files":[{"name":null,"size":1,"sha256":null}]}""", ExpectedResult = 5UL)]
    [TestCase("""{"version":1,"last_commit_ts":5,"files":[{"name":"a","size":0,"sha256":""}]}""", ExpectedResult = null)]
    [TestCase("{}", ExpectedResult = null)]
    [TestCase("[]", ExpectedResult = null)]
    [TestCase("{", ExpectedResult = null)]
    public ulong? A_manifest_is_of_version_1_and_names_tables_that_are_not_empty(string json)
    {
        using var cursor = new SnapshotCursor(FileOf(WithFooter([.. Big((ulong)json.Length), .. SHA256.HashData(Utf8(json)), .. Utf8(json)])));
        return TableManifest.Read(cursor, out _)?.LastCommitTimestamp;
    }

    [Test]
    public void Tables_are_read_consecutively_and_must_match_the_manifest()
    {
        var bytes = ForgedSnapshot.OfTables(5, Table, Table);
        var second = bytes.Length - 4 - Table.Length;
        var first = second - Table.Length;

        Assert.That(
            Listed(TablesPart.Of(FileOf(bytes)).Select(found => (found.Start, found.Table.Path))),
            Is.EqualTo($"({first}, file/000000.sst) ({second}, file/000001.sst)"));
        Assert.That(TablesPart.Of(FileOf(bytes[..^5])).Select(found => Drain(found.Table.Open())), Is.EqualTo(new[] { Table }));
        Assert.That(Told(bytes), Is.EqualTo($"{first} {second}; "));
        Assert.That(Told(Changed(bytes, second, 0)), Is.EqualTo($"{first}; its table 000001.sst at offset {second} does not match the manifest"));
        Assert.That(
            Told([.. bytes, 0]),
            Does.Contain($"{first} {second};").And.Contain("extra data").And.Contain($"offset {bytes.Length - 4}"));
    }

    [Test]
    public void The_first_damage_inside_a_table_is_named()
    {
        var bytes = ForgedSnapshot.OfTables(5, [1], [2]);

        Assert.That(Told(bytes), Does.Contain("000000.sst").And.Contain($"offset {bytes.Length - 5}").And.Contain("footer"));
    }

    private static string Told(byte[] file)
    {
        var snapshot = new SnapshotFile(FileOf(file));
        return $"{Listed(snapshot.Rows().Select(row => row.Offset))}; {snapshot.Damage}";
    }
}
