using Elastickv.Jepsen.Checker.Disks.Nonces;
using Elastickv.Jepsen.Checker.Tests.Forge;
using Elastickv.Jepsen.Checker.Verdicts;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Nonces;

/// <summary>A store of Pebble tells in which order it was written, and so must its nonces.</summary>
[FixtureLifeCycle(LifeCycle.InstancePerTestCase)]
internal sealed class StoreNoncesTests
{
    private const string File = "data/n2/fsm.db/000004.log";

    private static readonly byte[] Applied = [.. "_meta_applied_index"u8];

    private readonly ForgedCluster _cluster = new();

    private ForgedNode Writer => _cluster["n2"];

    [Test]
    public void Increasing_nonces_are_valid()
    {
        var result = Check(Own(1, 100), Own(1, 101), Own(1, 5000));

        Assert.That(result.Findings, Is.Empty);
        Assert.That(result.Looked["store-nonces-in-order"], Is.EqualTo(3));
    }

    [Test]
    public void A_count_that_falls_by_one_is_found()
    {
        var found = Check(Own(1, 100), Own(1, 99)).Findings.Single();

        Assert.That(found.Message, Does.Contain("row-1 on n2").And.Contain($"{Writer.ShortId:x4}.1.99").And.Contain("counter 100"));
        Assert.That((found.Kind, found.Node, found.Capture, found.File, found.Key), Is.EqualTo(("counter-fell", "n2", "final", File, "!redis|str|row-1")));
        Assert.That(found.Offset, Is.GreaterThan(0));
    }

    [Test]
    public void An_epoch_that_goes_back_is_found()
    {
        _cluster.Raise(Writer, 2);

        var found = Check(Own(2, 100), Own(1, 101)).Findings.Single();

        Assert.That((found.Kind, found.Message), Is.EqualTo(("epoch-fell", $"the row of !redis|str|row-1 on n2 carries nonce {Writer.ShortId:x4}.1.101, after a nonce of the later epoch 2")));
    }

    [Test]
    public void A_row_that_the_node_wrote_with_the_nonce_of_another_is_found()
    {
        var found = Check(Own(1, 100), Sealer.Nonce(_cluster["n1"].ShortId, 1, 100)).Findings.Single();

        Assert.That((found.Kind, found.Message), Is.EqualTo(
            ("shared-ciphertext", $"the row of !redis|str|row-1 on n2 carries nonce {_cluster["n1"].ShortId:x4}.1.100, which belongs to another node, although n2 wrote the row itself")));
    }

    /// <summary>They may have come with another's snapshot.</summary>
    [Test]
    public void Nonce_order_is_not_checked_in_the_initial_rows_of_a_store()
    {
        var store = new ForgedPebbleLog(4).Batch(1, Row(0, Own(1, 100)), Row(1, Own(1, 99)), (Applied, ForgedSnapshot.Little(400))).Batch(4, Row(2, Own(1, 50)), (Applied, ForgedSnapshot.Little(401)));

        var result = Check(store);

        Assert.That(result.Findings, Is.Empty);
        Assert.That(result.Looked.GetValueOrDefault("store-nonces-in-order"), Is.EqualTo(1));
    }

    private byte[] Own(ushort epoch, ulong count) => Sealer.Nonce(Writer.ShortId, epoch, count);

    private (byte[] Key, byte[] Value) Row(int number, byte[] nonce)
    {
        var row = Sealer.Sealed(_cluster.Keys[3], 3, nonce, $"!redis|str|row-{number}", ForgedCluster.TimestampAt(390) + (ulong)number, Sealer.StringBody("value"u8));
        return (row.Key, row.Value);
    }

    /// <summary>Judges a store that wrote rows with these nonces, one after the other.</summary>
    private CheckResult Check(params byte[][] nonces)
    {
        var store = new ForgedPebbleLog(4).Batch(1, (Applied, ForgedSnapshot.Little(400))).Batch(2, (Applied, ForgedSnapshot.Little(401)));
        for (var number = 0; number < nonces.Length; number++)
            store.Batch((ulong)(3 + (2 * number)), Row(number, nonces[number]), (Applied, ForgedSnapshot.Little((ulong)(402 + number))));
        return Check(store);
    }

    private CheckResult Check(ForgedPebbleLog store)
    {
        Writer.Extra[File] = store.ToArray();
        return new NonceChecker().Check(_cluster.Run(), CancellationToken.None);
    }
}
