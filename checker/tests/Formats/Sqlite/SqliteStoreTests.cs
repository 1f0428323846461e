using System.Buffers.Binary;
using System.IO.Compression;
using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Formats.Images;
using Elastickv.Jepsen.Checker.Formats.Rows;
using Elastickv.Jepsen.Checker.Formats.Sqlite;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Sqlite;

/// <summary>
/// Two small databases that SQLite itself wrote: 300 rows and one of 9,000 bytes in the file; an update, a deletion and a row of 20,000 bytes
/// committed to the log; and rows of a transaction that was never committed. One table is keyed, the other has row ids.
/// </summary>
[TestFixture("keyed.db")]
[TestFixture("rowid.db")]
internal sealed class SqliteStoreTests(string name)
{
    private readonly byte[] _database = Read(name);
    private readonly byte[] _wal = Read(name + "-wal");

    [Test]
    public void Rows_are_read_as_the_last_commit_left_them()
    {
        var (rows, damage) = Rows(_database, _wal);

        Assert.Multiple(() =>
        {
            Assert.That(damage, Is.Empty);
            Assert.That(rows, Has.Count.EqualTo(301));
            Assert.That(rows["key00007"], Is.EqualTo("newer"u8.ToArray()));
            Assert.That(rows, Does.Not.ContainKey("key00008"));
            Assert.That(rows["big1"], Is.EqualTo(Enumerable.Repeat((byte)0x11, 9000)));
            Assert.That(rows["big2"], Is.EqualTo(Enumerable.Repeat((byte)0x22, 20000)));
            Assert.That(rows.Keys, Has.None.StartWith("ghost"));
            Assert.That(rows["key00299"], Is.EqualTo(Enumerable.Repeat((byte)(299 % 251), 299 * 7 % 400)));
        });
    }

    [Test]
    public void Without_its_log_the_database_is_read_as_it_was_at_the_last_checkpoint()
    {
        var (rows, damage) = Rows(_database, wal: null);

        Assert.That(damage, Is.Empty);
        Assert.That(rows, Has.Count.EqualTo(301));
        Assert.That(rows, Does.ContainKey("key00008").And.Not.ContainKey("big2"));
    }

    [Test]
    public void A_log_cut_off_in_its_last_commit_does_not_count()
    {
        var rows = Rows(_database, _wal[..5000]).Rows;

        Assert.That(rows, Does.ContainKey("key00008").And.Not.ContainKey("big2"));
    }

    [Test]
    public void A_row_on_several_pages_is_marked()
    {
        var store = new SqliteStore(FileOf(_database), FileOf(_wal));

        Assert.That(store.Rows().Count(found => found.Scattered), Is.GreaterThanOrEqualTo(2));
    }

    /// <summary>Its halves are too short to be found as parts.</summary>
    [Test]
    public void A_value_split_across_pages_is_found()
    {
        var size = BinaryPrimitives.ReadUInt16BigEndian(_database.AsSpan(16));
        var value = "qT5vZ1mW8sRk3LxYb7NcWw2H"u8.ToArray();
        byte[] database = [.. _database];
        var (page, next) = Enumerable.Range(0, database.Length / size)
            .Select(number => (Start: number * size, Next: (BinaryPrimitives.ReadInt32BigEndian(database.AsSpan(number * size)) - 1) * size))
            .First(page => page.Next > 0 && !database.AsSpan(page.Start + 4, size - 4).ContainsAnyExcept((byte)0x11));
        value.AsSpan(0, 12).CopyTo(database.AsSpan(page + size - 12));
        value.AsSpan(12).CopyTo(database.AsSpan(next + 4));

        var result = new CanaryScanChecker().Check(
            TestRun.Of(
                [new Disk("n1").With("data/n1/fsm.db/store", database).Image],
                [new Canary(Phase.Phase2, "k", value, Acked: true)]),
            CancellationToken.None);

        Assert.That(result.Findings.Single(finding => finding.Kind == "canary-leak").Message, Does.Contain("several pages"));
    }

    [Test]
    public void A_broken_page_is_reported_and_the_rest_is_read()
    {
        byte[] damaged = [.. _database];
        damaged.AsSpan(damaged.Length / 2, 4096).Fill(0xEE);

        var (rows, damage) = Rows(damaged, wal: null);

        Assert.That(damage, Is.Not.Empty);
        Assert.That(rows, Is.Not.Empty);
    }

    /// <summary>As a loss of power leaves it before the first commit was flushed. Without its table, but with others, it is no store.</summary>
    [TestCase(0, ExpectedResult = 0)]
    [TestCase(1, ExpectedResult = 1)]
    public int A_store_without_any_table_is_empty_and_whole(int tables)
    {
        var size = BinaryPrimitives.ReadUInt16BigEndian(_database.AsSpan(16));
        byte[] schema = [.. _database[..size]];
        BinaryPrimitives.WriteUInt16BigEndian(schema.AsSpan(103), (ushort)tables);
        schema.AsSpan().Replace((byte)'w', (byte)'v');

        var (rows, damage) = Rows(schema, wal: null);

        Assert.That(rows, Is.Empty);
        return damage.Count;
    }

    [Test]
    public void A_file_that_is_not_a_database_is_rejected() =>
        Assert.That(() => Rows([.. Enumerable.Repeat((byte)7, 5000)], wal: null), Throws.TypeOf<InvalidDataException>());

    private static (Dictionary<string, byte[]> Rows, List<(long Offset, string Reason)> Damage) Rows(byte[] database, byte[]? wal)
    {
        var store = new SqliteStore(FileOf(database), wal is null ? null : FileOf(wal));
        var rows = new Dictionary<string, byte[]>();
        foreach (var (row, _) in store.Rows())
            rows.TryAdd(Name(row), row.Value.ToArray());
        return (rows, store.Damage);
    }

    private static string Name(StoredRow row) => Encoding.Latin1.GetString(row.Key.Span);

    private static DiskFile FileOf(byte[] bytes) => new("fsm.db/store", bytes.Length, () => new MemoryStream(bytes));

    private static byte[] Read(string name)
    {
        using var resource = typeof(SqliteStoreTests).Assembly.GetManifestResourceStream($"sqlite/{name}.gz")!;
        using var plain = new GZipStream(resource, CompressionMode.Decompress);
        using var bytes = new MemoryStream();
        plain.CopyTo(bytes);
        return bytes.ToArray();
    }
}
