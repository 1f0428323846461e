using System.Numerics;
using System.Text;
using Elastickv.Jepsen.Checker.Formats.DataFolders;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Nemesis.Disks;
using Microsoft.Data.Sqlite;

namespace Elastickv.Jepsen.Nemesis.Tests.Disks;

internal sealed class DiskDamageTests
{
    private const int Ciphertext = 11 + 4 + 12;

    /// <summary>Header, envelope version and flag, key id 3, nonce, ciphertext.</summary>
    private static readonly byte[] Sealed = [2, 0, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 0, 3, .. Enumerable.Repeat((byte)7, 12), 0xAA, 0xBB, 0xCC];

    private static readonly byte[] Clear = [0, 0, 0, 0, 0, 0, 0, 0, 0, .. "a value in clear"u8];

    [Test]
    public void Each_sealed_value_of_a_store_is_changed_in_its_ciphertext_and_nothing_else()
    {
        byte[] store = [.. Clear, .. Sealed, .. Clear, .. Sealed];
        var image = new DiskImage("n1", "x", [File("data/n1/fsm.db/rows", store), File("data/n1/other", store)]);

        var (damaged, flipped) = DiskDamage.Apply(image, Place.Store, DamageKind.Flipped);

        var after = Read(damaged.Files[0]);
        Assert.Multiple(() =>
        {
            Assert.That(flipped, Is.EqualTo(2));
            Assert.That(Enumerable.Range(0, store.Length).Where(at => store[at] != after[at]), Is.EqualTo(new[] { Clear.Length + Ciphertext, (2 * Clear.Length) + Sealed.Length + Ciphertext }));
            Assert.That(Read(damaged.Files[1]), Is.EqualTo(store));
        });
    }

    [Test]
    public void In_a_pebble_log_the_tag_is_damaged_and_the_checksum_still_fits(
        [Values(DamageKind.Flipped, DamageKind.Zeroed)] DamageKind kind)
    {
        byte[] key = [.. "key"u8, .. Enumerable.Repeat((byte)0xFE, 8)];
        byte[] value = [.. Sealed, .. Enumerable.Range(1, 16).Select(part => (byte)part)];
        byte[] batch = [1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0, 1, (byte)key.Length, .. key, (byte)value.Length, .. value];
        byte[] typed = [1, .. batch];
        var crc = ~typed.Aggregate(uint.MaxValue, BitOperations.Crc32C);
        byte[] log = [.. BitConverter.GetBytes(BitOperations.RotateRight(crc, 15) + 0xA282EAD8), (byte)batch.Length, 0, .. typed];

        var (damaged, places) = DiskDamage.Apply(new DiskImage("n1", "x", [File("data/n1/fsm.db/000002.log", log)]), Place.Store, kind);

        Assert.Multiple(() =>
        {
            Assert.That(places, Is.EqualTo(1));
            Assert.That(Read(damaged.Files[0])[4..^16], Is.EqualTo(log[4..^16]));
            Assert.That(Read(damaged.Files[0])[^16..], Is.Not.EqualTo(log[^16..]));
            Assert.That(PebbleEnvelopes.TagOffsets(damaged.Files[0]), Has.Count.EqualTo(1), "the row is still read");
        });
    }

    [TestCase(DamageKind.Zeroed, 2)]
    [TestCase(DamageKind.CutOff, 1)]
    public void Damage_can_also_zero_the_ciphertext_or_truncate_the_file(DamageKind kind, int places)
    {
        byte[] store = [.. Sealed, .. Clear, .. Sealed];
        var image = new DiskImage("n1", "x", [File("data/n1/fsm.db/rows", store)]);

        var (damaged, found) = DiskDamage.Apply(image, Place.Store, kind);

        var after = Read(damaged.Files[0]);
        Assert.Multiple(() =>
        {
            Assert.That(found, Is.EqualTo(places));
            Assert.That(after.Take(Ciphertext), Is.EqualTo(store.Take(Ciphertext)));
            Assert.That(after.Length == store.Length ? after[Ciphertext] : 0, Is.Zero);
            Assert.That(after, Has.Length.EqualTo(kind == DamageKind.CutOff ? Ciphertext : store.Length));
        });
    }

    [Test]
    public void Each_wrapped_key_of_a_sidecar_is_changed_and_nothing_else()
    {
        var key = new string('A', 80);
        var sidecar = Encoding.ASCII.GetBytes($$"""{ "keys": { "1": { "wrapped": "{{key}}" }, "2": { "wrapped":"{{key}}", "created": "" } } }""");
        var image = new DiskImage("n1", "x", [File("encryption/keys.json", sidecar)]);

        var (damaged, changed) = DiskDamage.Apply(image, Place.Sidecar, DamageKind.Flipped);

        var after = Read(damaged.Files[0]);
        Assert.Multiple(() =>
        {
            Assert.That(changed, Is.EqualTo(2));
            Assert.That(Enumerable.Range(0, sidecar.Length).Where(at => sidecar[at] != after[at]).Select(at => (char)sidecar[at]), Is.EqualTo("AA"));
        });
    }

    /// <summary>A damaged journal would only be left out.</summary>
    [Test]
    public void Rows_in_the_SQLite_journal_are_damaged_in_the_database_file()
    {
        var folder = Directory.CreateTempSubdirectory();
        var path = Path.Combine(folder.FullName, "rows");
        using var connection = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ToString());
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = $"PRAGMA journal_mode = WAL; CREATE TABLE rows (value BLOB); INSERT INTO rows VALUES (x'{Convert.ToHexString(Sealed)}')";
        command.ExecuteNonQuery();
        var image = new DiskImage("n1", "x", [.. new[] { "", "-wal", "-shm" }.Select(suffix => File($"data/n1/fsm.db/rows{suffix}", System.IO.File.ReadAllBytes(path + suffix)))]);

        var (damaged, flipped) = DiskDamage.Apply(image, Place.Store, DamageKind.Flipped);

        connection.Close();
        folder.Delete(recursive: true);
        Assert.That(flipped, Is.EqualTo(1));
        Assert.That(damaged.Files.Select(file => file.Path), Is.EqualTo(new[] { "data/n1/fsm.db/rows" }));
    }

    [Test]
    public void A_cleartext_store_is_not_damaged() =>
        Assert.That(DiskDamage.Apply(new DiskImage("n1", "x", [File("data/n1/fsm.db/rows", Clear)]), Place.Store, DamageKind.Flipped).Places, Is.Zero);

    private static DiskFile File(string path, byte[] content) => new(path, content.Length, () => new MemoryStream(content));

    private static byte[] Read(DiskFile file)
    {
        using var content = new MemoryStream();
        using var stream = file.Open();
        stream.CopyTo(content);
        return content.ToArray();
    }
}
