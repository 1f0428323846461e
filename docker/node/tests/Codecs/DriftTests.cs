using System.Text;
using Elastickv.Node.Codecs;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Entries;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Storage.Mvcc;

namespace Elastickv.Node.Tests.Codecs;

[NonParallelizable]
public sealed class DriftTests
{
    private static readonly Drift[] Seeds = [.. Enumerable.Range(1, 60).Select(seed => new Drift($"{seed}"))];

    [TearDown]
    public void EndDrift() => Drift.Current = new("");

    [Test]
    public void Rows_keep_their_order_and_their_envelopes_bind_the_drifted_key(
        [Range(1, 4)] int variant, [Values] KeyFormat format)
    {
        var key = RowKey.Encode("a\0"u8, 6);
        var before = format.Encode(key).ToArray();
        Drift.Current = Seeds.First(drift => drift.Keys == variant);
        using var store = new MvccFixture(format: format);
        store.Activate();
        store.Put("a", "old", 5);
        store.Put("a\0", "zero", 6);
        store.Put("ab", "longer", 7);
        store.Put("a", "new", 255);
        store.Put("b", "other", 256);
        var (row, stored) = (store.Row("a\0", 6), format.Encode(key).ToArray());

        Assert.That(stored, Is.Not.EqualTo(before));
        Assert.That(store.GetAt("a", 7), Is.EqualTo("old"));
        Assert.That(store.Scan("a"), Is.EqualTo(["a=new", "a\0=zero", "ab=longer"]));
        Assert.That(store.Scan("a\0"), Is.EqualTo(["a\0=zero"]));
        Assert.That(store.Scan("").Count(), Is.EqualTo(4));
        var opened = StorageEnvelope.Open(store.Keys, row.AsSpan(..9), stored, row.AsSpan(9..), out _);
        Assert.That(opened, Is.EqualTo("zero"u8.ToArray()));
    }

    [Test]
    public void A_snapshot_restores_its_rows(
        [Range(1, 3)] int framing, [Range(0, 3)] int compression, [Values] KeyFormat format)
    {
        Drift.Current = Enumerable.Range(1, 1000).Select(seed => new Drift($"{seed}"))
            .First(drift => drift.Framing == framing && drift.Compression == compression);
        using var source = new MvccFixture(format: format);
        using var target = new MvccFixture(format: format);
        using var directory = new TemporaryDirectory();
        var large = new string('v', 200_000);
        source.Put("a\0", large, 5);
        source.Put("b", "", 6);
        using var view = source.Rows.OpenSnapshot();

        var path = FsmSnapshotWriter.Write(directory.File("s"), new SnapshotHeader(1, 0), view).Path;
        FsmSnapshotReader.Restore(FsmSnapshotReader.Open(path), target.Rows);

        Assert.That(target.Scan(""), Is.EqualTo([$"a\0={large}", "b="]));
        Assert.That(File.ReadAllText(path, Encoding.Latin1), Does.Not.Contain("EKVPBBL"));
        Assert.That(new FileInfo(path).Length < large.Length, Is.EqualTo(compression != 0));
    }

    [Test]
    public void A_tag_comes_back_and_those_of_encryption_never_change([Values] Opcode opcode)
    {
        byte[] payload = [(byte)opcode, 7];
        var changed = 0;
        foreach (var drift in Seeds)
        {
            Drift.Current = drift;
            var logged = DriftedTags.Swap(payload);
            changed += logged.Span[0] == payload[0] ? 0 : 1;
            Assert.That(DriftedTags.Swap(logged).ToArray(), Is.EqualTo(payload));
        }

        Assert.That(changed == 0, Is.EqualTo(OpcodeRange.IsEncryption(opcode)));
    }

    [TestCase(1, "^NOTLEADER primary not found$")]
    [TestCase(2, @"^ERR request failed, reason E\d+$")]
    [TestCase(3, "^CLUSTERERR primary not found$")]
    public void Only_the_nodes_own_errors_are_reworded(int variant, string expected)
    {
        Drift.Current = Seeds.First(drift => drift.Errors == variant);
        var body = """{"__type":"leader","message":"internal error"}"""u8.ToArray();

        Assert.That(DriftedErrors.Reword("NOTLEADER leader not found", hasCode: true), Does.Match(expected));
        Assert.That(DriftedErrors.Reword("ERR syntax error", hasCode: true), Is.EqualTo("ERR syntax error"));
        Assert.That(
            Encoding.UTF8.GetString(DriftedErrors.Reword(500, body).Span),
            Does.StartWith("""{"__type":"leader",""").And.Not.Contain("internal error"));
        Assert.That(DriftedErrors.Reword(200, body).ToArray(), Is.EqualTo(body));
    }
}
