using System.Security.Cryptography;
using System.Text;
using Elastickv.Node.Configuration;
using Elastickv.Node.Encryption;
using Elastickv.Node.Encryption.Envelopes;
using Elastickv.Node.Encryption.Keys;
using Elastickv.Node.Encryption.Sidecars;
using Elastickv.Node.Guards;
using Elastickv.Node.Hosting.Startup;
using Elastickv.Node.Replicated;
using Elastickv.Node.Snapshots;
using Elastickv.Node.StateMachine.Upstream;
using Elastickv.Node.Storage.Mvcc;
using Elastickv.Node.Storage.Rows;
using Elastickv.Node.Tests.Storage.Mvcc;
using Google.Protobuf;

namespace Elastickv.Node.Tests.Storage;

public sealed class UpstreamFormatTests
{
    private static readonly NodeOptions Options =
        new() { RaftId = "n1", Address = "", RedisAddress = "", RaftDataDir = "", Profile = NodeProfile.Upstream };

    [TestCase("a\0b", 2UL, "016100FF620001FFFFFFFFFFFFFFFD")]
    [TestCase("_meta_x", null, "005F6D6574615F78")]
    [TestCase("!txn|meta|raft-control|x", 0UL, "002174786E7C6D6574617C726166742D636F6E74726F6C7C78")]
    public void A_key_is_stored_as_in_MVCC_v2(string name, ulong? version, string stored)
    {
        var key = version is { } at ? RowKey.Encode(Bytes(name), at) : Bytes(name);

        Assert.That(Convert.ToHexString(KeyFormat.Upstream.Encode(key)), Is.EqualTo(stored));
        Assert.That(KeyFormat.Upstream.Decode(Convert.FromHexString(stored)).ToArray(), Is.EqualTo(key));
    }

    [Test]
    public void Keys_that_begin_one_another_are_read_apart_and_their_envelopes_bind_the_stored_key()
    {
        using var store = new MvccFixture(format: KeyFormat.Upstream);
        store.Activate();
        store.Put("a", "old", 5);
        store.Put("a\0", "zero", 6);
        store.Put("ab", "longer", 7);
        store.Put("a", "new", 8);
        var row = store.Row("a", 8);

        Assert.That(store.GetAt("a", 7), Is.EqualTo("old"));
        Assert.That(store.Scan("a"), Is.EqualTo(["a=new", "a\0=zero", "ab=longer"]));
        Assert.That(store.Scan("a\0"), Is.EqualTo(["a\0=zero"]));
        var stored = Convert.FromHexString("01610001FFFFFFFFFFFFFFF7");
        var opened = StorageEnvelope.Open(store.Keys, row.AsSpan(..9), stored, row.AsSpan(9..), out _);
        Assert.That(opened, Is.EqualTo(Bytes("new")));
    }

    [Test]
    public void A_store_without_the_marker_is_refused()
    {
        using var plain = new MvccFixture();

        Assert.That(
            () => RowRecovery.RequireFormat(plain.Rows.Folder, Options),
            Throws.InstanceOf<RefusalException>().With.Message.Contains("MVCC v2 required"));
    }

    [Test]
    public void A_snapshot_has_the_checkpoint_and_ends_with_the_digest_of_its_rows()
    {
        using var source = new MvccFixture(format: KeyFormat.Upstream);
        using var target = new MvccFixture(format: KeyFormat.Upstream);
        using var plain = new MvccFixture();
        using var directory = new TemporaryDirectory();
        source.Put("a\0", "value", 5);
        var header = new SnapshotHeader(1, 0) { Checkpoint = SidecarCheckpoint.Of(At(7)) };
        using var view = source.Rows.OpenSnapshot();

        var bytes = File.ReadAllBytes(FsmSnapshotWriter.Write(directory.File("s"), header, view).Path);
        var read = FsmSnapshotReader.Open(directory.File("s"));
        FsmSnapshotReader.Restore(read, target.Rows);

        Assert.That(Encoding.Latin1.GetString(bytes), Does.Match(@"(?s)^EKVTHLC2\x00@.{16}EKVENCP1.{40}EKVPBBL2"));
        Assert.That(bytes[^44..^4], Is.EqualTo((byte[])[.. new byte[8], .. SHA256.HashData(bytes[82..^36])]));
        Assert.That(read.Header, Is.EqualTo(header));
        Assert.That(target.Get("a\0"), Is.EqualTo("value"));
        Assert.That(() => FsmSnapshotReader.Restore(read, plain.Rows), Throws.InstanceOf<SnapshotException>());
    }

    /// <summary>The sidecar and the snapshot header of one recorded node of elastickv 1b8cafce2.</summary>
    [Test]
    public void A_checkpoint_is_the_one_that_elastickv_computes()
    {
        string[] wrapped =
        [
            "IkND7mfD3aqadK8B47fLrhsvqqIDoYT4iJ0h/POGVe7A7TY42KM3P2EWi1m8hM4oedAb/fNOL1q0W8uM",
            "Iz/YhBQ2IEhKsEyZV4sD4FVmh54QljOqb/+CrvfDuJTMZ7QpDhAI8s2QyzF+eOGf3PWiQUQBMDWRAuX5",
            "/nYNowlRkSoNcxYXfIxUFru1Z4N3UqiA9Z1PgpugYkYja5CCtXXc1ouABNSa/UuDJTwSOQu2m0Th+1Z1",
            "EkXVW+qJ4P0JuiMBVFrp9m1y4BVLPQHZe5ngPD8B3+/ZV6PzDP46xCH8u5GyGDn8TWAzZM5lr+WjxG/p",
        ];
        var sidecar = wrapped.Index().Aggregate(
            At(1418) with
            {
                StorageEnvelopeActive = true,
                StorageEnvelopeCutoverIndex = 317,
                RaftEnvelopeCutoverIndex = 544,
                ActiveStorage = 3,
                ActiveRaft = 4,
            },
            (all, key) => all.WithKey((uint)key.Index + 1, new SidecarKey
            {
                Purpose = key.Index % 2 == 0 ? Purpose.Storage : Purpose.Raft,
                Wrapped = [.. Convert.FromBase64String(key.Item)],
                Created = "2027-01-08T18:15:20Z",
                LocalEpoch = 9,
            }));

        Assert.That(
            Convert.ToHexStringLower(SidecarCheckpoint.Of(sidecar).Encode()),
            Is.EqualTo("000000000000058aa6e962f01ad97ee28d4429a3b14111190e9062b6dc4277b88863bcb87ccb9b01"));
    }

    /// <summary>The newest snapshot is at 20, and has the key change at 10.</summary>
    [TestCase(10UL, 10UL, false, null)]
    [TestCase(30UL, 30UL, false, null)]
    [TestCase(10UL, 20UL, false, null)]
    [TestCase(10UL, 5UL, false, "snapshot checkpoint disagrees with sidecar")]
    [TestCase(10UL, 15UL, false, "snapshot checkpoint disagrees with sidecar")]
    [TestCase(10UL, 10UL, true, "snapshot checkpoint disagrees with sidecar")]
    [TestCase(30UL, 10UL, false, "publication is incomplete")]
    [TestCase(30UL, 0UL, false, "publication is incomplete")]
    [TestCase(30UL, 30UL, true, "publication is incomplete")]
    public void A_sidecar_must_agree_with_the_checkpoints(ulong stored, ulong own, bool isEdited, string? refusal)
    {
        var sidecar = At(own) with { StorageEnvelopeActive = isEdited };
        string? text = null;
        try
        {
            CheckpointGuard.Require(sidecar, SidecarCheckpoint.Of(At(stored)), SidecarCheckpoint.Of(At(10)), 20);
        }
        catch (EncryptionException error)
        {
            text = UpstreamErrorText.Refusal(error, "keys.json");
        }

        Assert.That(text, refusal is null ? Is.Null : Does.Contain(refusal));
    }

    [Test]
    public void A_store_whose_membership_is_beyond_the_log_is_refused()
    {
        using var store = new MvccFixture(format: KeyFormat.Upstream);
        Write(store, batch =>
        {
            new OwnRows(store.Store).RecordConfiguration(batch, 3, 0);
            batch.SetAppliedIndex(9);
        });

        Assert.That(() => RowRecovery.RequireWithinLog(store.Store, 3, Options), Throws.Nothing);
        Assert.That(
            () => RowRecovery.RequireWithinLog(store.Store, 0, Options),
            Throws.Exception.With.Message.EndsWith("FSM configuration exceeds recovered applied index"));
    }

    [Test]
    public void Timers_are_idle_after_their_first_entries_until_a_push_leaves_a_fence()
    {
        using var store = new MvccFixture(format: KeyFormat.Upstream);
        var own = new OwnRows(store.Store);
        var command = new Command { Args = { "RPUSH l v".Split(' ').Select(ByteString.CopyFromUtf8) } };
        var push = new Request { Timestamp = 50, Commands = { command } };
        store.Activate();

        Assert.That(ApplyDue(), Is.EqualTo([0x46, 0x56, 0x66]));
        Assert.That(ApplyDue(), Is.Empty);
        var logged = ListAttempt.Add((byte[])[0, .. push.ToByteArray()]);
        Assert.That(ListAttempt.FindPush(logged.Span[1..]), Is.EqualTo(push));
        Write(store, batch => own.Record(batch, ListAttempt.Of(push)!));
        Assert.That(store.Get("!redis|txn-wide-list|l"), Is.EqualTo("\0elastickv:redis-occ-fence:v1"));
        Assert.That(store.Store.Scan(Bytes("!txn|meta|attempt|"), 1).Single().Value, Has.Length.EqualTo(48));
        Assert.That(ApplyDue(), Is.EqualTo([0x46]));
        Assert.That(
            store.Row("!redis|txn-wide-list|l", 50)[9..],
            Is.EqualTo(Bytes("\0elastickv:redis-occ-retired:v1")));
        Assert.That(ApplyDue(), Is.Empty);

        int[] ApplyDue()
        {
            var due = own.ListDue();
            Write(store, batch => due.ForEach(payload => own.Apply(1, payload, batch)));
            return [.. due.Select(payload => (int)payload[0])];
        }
    }

    [Test]
    public void The_names_of_written_keys_are_indexed_once()
    {
        using var store = new MvccFixture(format: KeyFormat.Upstream);
        var indexed = new MvccStore(store.Rows, store.Sealer) { Written = OwnRows.IndexName };
        string[] rows = ["!redis|str|s", "!hs|meta|\0\0\0\u0001h", "!redis|str|s", "!s3|x"];
        foreach (var (at, row) in rows.Index())
            Write(store, batch => indexed.BeginTransaction(batch, 5 + (ulong)at).Put(Bytes(row), "v"u8));

        Assert.That(store.Scan("!txn|"), Is.EqualTo(["!txn|meta|redis-key-index/h=", "!txn|meta|redis-key-index/s="]));
    }

    private static Sidecar At(ulong index) => Sidecar.Empty.WithAppliedIndex(index);

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);

    private static void Write(MvccFixture store, Action<RowBatch> write)
    {
        using var batch = store.Rows.BeginBatch();
        write(batch);
        batch.Commit();
    }
}
