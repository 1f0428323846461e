using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Formats.Envelopes;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

internal sealed class NonceLedgerTests
{
    private static readonly DiskImage Image = new("n1", "final", []);

    [Test]
    public void Reusing_a_nonce_for_other_content_returns_the_first_use()
    {
        var ledger = new NonceLedger();
        var nonce = new Nonce(1, 1, 1);

        Assert.That(ledger.Add(7, nonce, Use(tag: 1)), Is.Null);
        Assert.That(ledger.Add(7, nonce, Use(tag: 1)), Is.Null, "a copy");
        Assert.That(ledger.Add(8, nonce, Use(tag: 2)), Is.Null, "another key");
        Assert.That(ledger.Add(7, nonce with { Epoch = 2 }, Use(tag: 2)), Is.Null, "another nonce");
        Assert.That(ledger.Add(7, nonce, Use(tag: 2)), Is.EqualTo(Use(tag: 1)));
        Assert.That(ledger.Add(7, nonce, Use(tag: 3)), Is.EqualTo(Use(tag: 1)), "the first stays");
        Assert.That((ledger.Count, ledger.Dropped), Is.EqualTo((3, 0L)));
    }

    [Test]
    public void A_full_ledger_counts_dropped_nonces_and_still_compares_stored_ones()
    {
        var ledger = new NonceLedger(most: 2);
        for (ulong count = 1; count <= 4; count++)
            ledger.Add(7, new Nonce(1, 1, count), Use(tag: count));

        Assert.That((ledger.Count, ledger.Dropped), Is.EqualTo((2, 2L)));
        Assert.That(ledger.Add(7, new Nonce(1, 1, 2), Use(tag: 9)), Is.EqualTo(Use(tag: 2)));
        Assert.That(ledger.Dropped, Is.EqualTo(2));
    }

    [Test]
    public void Uses_from_before_and_after_the_move_to_a_file_are_compared()
    {
        using var ledger = new NonceLedger(memoryBytes: 2048);
        var counts = Enumerable.Range(1, 300).Select(count => (ulong)count).ToList();

        Assert.That(counts.ConvertAll(count => ledger.Add(7, new Nonce(1, 1, count), Use(count))), Is.All.Null);
        Assert.That(
            counts.ConvertAll(count => ledger.Add(7, new Nonce(1, 1, count), Use(0))),
            Is.EqualTo(counts.ConvertAll(count => Use(count))));
    }

    private static NonceUse Use(UInt128 tag) => new(tag, Image, "file", 0);
}
