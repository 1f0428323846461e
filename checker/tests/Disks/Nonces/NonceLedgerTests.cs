using System.Security.Cryptography;
using Elastickv.Jepsen.Checker.Disks.Carving;
using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Evidence;
using Elastickv.Jepsen.Checker.Tests.Forge;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

/// <summary>What proves a reuse, what only suggests one, and what damage explains.</summary>
internal sealed class NonceLedgerTests
{
    private const int Rows = 40;

    private static readonly ForgedRow[] Originals = [.. Enumerable.Range(1, Rows).Select(at => Seal(at, Value(at)))];

    [Test]
    public void Reusing_a_nonce_for_other_content_returns_the_first_use()
    {
        var ledger = Compare(Journal(
            Originals[0],
            Sketch.Sealed("other key", 1, key: 3),
            Sketch.Sealed("other epoch", 1, epoch: 2),
            Sketch.Sealed("second", 1),
            Sketch.Sealed("third", 1)));

        Assert.That(ledger.Reuses.Select(pair => (pair.First.Index, pair.Second.Index)), Is.EqualTo([(0, 3), (0, 4)]));
        Assert.That((ledger.Count, ledger.Dropped), Is.EqualTo((Rows + 2, 0L)));
    }

    [Test]
    public void A_full_ledger_counts_dropped_nonces_and_still_compares_stored_ones()
    {
        var ledger = Compare(Journal(Sketch.Sealed("second", 2)), most: 2);

        Assert.That((ledger.Count, ledger.Dropped, ledger.Reuses.Count), Is.EqualTo((2, Rows - 2L, 1)));
    }

    [TestCase("a longer header", 1, 0)]
    [TestCase("another value", 1, 0)]
    [TestCase("the same plaintext", 0, 1)]
    [TestCase("no value", 0, 1)]
    public void A_row_that_is_sealed_again_with_new_associated_data_is_found(string content, int reuses, int suspects)
    {
        byte[] plain = content switch
        {
            "a longer header" => [1, .. Value(7)],
            "another value" => Value(8),
            "the same plaintext" => Value(7),
            _ => [0],
        };

        var ledger = Compare(Sketch.StoreLog(2, 1, Originals[0], Seal(7, plain, "format 2"u8)));

        Assert.That((ledger.Reuses.Count, ledger.Suspects.Count), Is.EqualTo((reuses, suspects)));
    }

    [TestCase(2, 0UL, ExpectedResult = 0)]
    [TestCase(20, 0UL, ExpectedResult = 20)]
    [TestCase(20, 1000UL, ExpectedResult = 0)]
    public int Only_many_changed_envelopes_are_suspect_in_a_file_without_checksums(int rows, ulong step) => Compare(
        Journal([.. Enumerable.Range(1, rows).Select(at => Seal(at + (int)step, Value(at), "format 2"u8))]))
        .Suspects.Count;

    [Test]
    public void Two_values_prove_a_reuse_although_nothing_opens()
    {
        var journal = Journal(Seal(100, Value(1), "format 2"u8), Seal(100, Value(2), "format 2"u8));

        Assert.That(Compare(journal).Reuses, Has.Count.EqualTo(1));
    }

    [Test]
    public void A_damaged_copy_is_harmless(
        [Values("cut", "zeros", "garbage", "older data", "bit")] string damage, [Values] bool isLog)
    {
        var whole = isLog ? Sketch.StoreLog(2, 1, Originals[..3]) : Journal(Originals[..3]);
        var (older, random) = (Journal(Originals[5..]), new Random(1));
        var copies = Enumerable.Range(0, whole.Length).Select(at => damage switch
        {
            "cut" => whole[..at],
            "zeros" => [.. whole[..at], .. new byte[500]],
            "garbage" => [.. whole[..at], .. random.GetItems<byte>(older, 500)],
            "older data" => [.. whole[..at], .. older[at..]],
            _ => [.. whole[..at], (byte)(whole[at] ^ (1 << random.Next(8))), .. whole[(at + 1)..]],
        });

        var ledger = Compare([.. copies]);

        Assert.That(ledger.Reuses.Concat(ledger.Suspects), Is.Empty);
        Assert.That(ledger.Count, Is.EqualTo(Rows));
    }

    [Test]
    public void An_envelope_that_is_moved_or_has_a_flipped_bit_is_harmless_in_an_intact_store()
    {
        var value = Originals[0].Value;
        var flipped = Enumerable.Range(27, value.Length - 27).Select(at =>
            new ForgedRow(Originals[0].Key, [.. value[..at], (byte)(value[at] ^ 1), .. value[(at + 1)..]]));

        var ledger = Compare(Sketch.StoreLog(2, 1, [new ForgedRow(Originals[1].Key, value), .. flipped]));

        Assert.That(ledger.Reuses.Concat(ledger.Suspects), Is.Empty);
    }

    private static byte[] Value(int number) => SHA256.HashData([(byte)number]);

    private static ForgedRow Seal(int count, byte[] plain, ReadOnlySpan<byte> label = default)
    {
        byte[] key = Sealer.RowKey($"k{count}", 7), header = [2, .. new byte[8]];
        var nonce = Sealer.Nonce(Sketch.Id("n1"), 1, (ulong)count);
        byte[] bound = [1, 0, 0, 0, 0, 1, .. header, .. label, .. key];
        return new ForgedRow(key, [.. header, .. Sealer.Envelope(Sketch.Key(1), 1, nonce, plain, bound)]);
    }

    private static byte[] Journal(params ForgedRow[] rows) =>
        [.. rows.SelectMany(row => (byte[])[(byte)row.Key.Length, .. row.Key, (byte)row.Value.Length, .. row.Value])];

    private static NonceLedger Compare(byte[] file, int most = NonceLedger.MaximumNonces) => Compare([file], most);

    /// <summary>Compares files with a store that has the originals.</summary>
    private static NonceLedger Compare(List<byte[]> files, int most = NonceLedger.MaximumNonces)
    {
        var node = files.Index().Aggregate(
            Sketch.Node("n1").WithStore(Originals), (disk, file) => disk.WithFile($"other/{file.Index}", file.Item));
        var run = Sketch.Run(node) with
        {
            Canaries = [.. Enumerable.Range(1, Rows).Select(at => new Canary(Phase.Phase1, $"k{at}", Value(at), true))],
        };
        var carved = CarvedFile.In(run, CancellationToken.None);
        return new NonceLedger([.. carved.OrderBy(file => file.Path != Sketch.Store)], most);
    }
}
