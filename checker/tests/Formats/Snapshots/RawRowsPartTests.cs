using Elastickv.Jepsen.Checker.Formats.Snapshots;
using Elastickv.Jepsen.Checker.Tests.Forge;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Snapshots;

internal sealed class RawRowsPartTests
{
    private static readonly ForgedRow Row = ComparableRows.Clear(ComparableRows.Key("a", 5), "value");

    [Test]
    public void The_magic_says_which_keys_a_snapshot_has()
    {
        var old = new SnapshotFile(FileOf(ForgedSnapshot.Of([Row], raftCutover: 3)));
        var current = Open(ComparableRows.Snapshot(Row));

        Assert.That(old.Rows().ToList().Single().Key.ToArray(), Is.EqualTo(Row.Key));
        Assert.That(
            current.Rows().Select(row => (TextOf(row.UserKey.Span), row.CommitTimestamp, row.StoredKey.ToArray())),
            Is.EqualTo([("a", 5UL, Row.Key)]));
        Assert.That((old.Damage, old.Header), Is.EqualTo(((string?)null, new SnapshotHeader(2, 17, 3))));
        Assert.That(
            (current.Damage, current.LastCommitTimestamp, current.Header),
            Is.EqualTo(((string?)null, 9UL, new SnapshotHeader(2, 17, 0) { HasCheckpoint = true })));
    }

    [Test]
    public void The_digest_covers_the_rows_and_ends_the_body()
    {
        var whole = ComparableRows.Snapshot(Row);

        Assert.That(FindDamage(Changed(whole, ^41, (byte)'x')), Is.EqualTo("the SHA-256 of its rows is wrong"));
        Assert.That(FindDamage(whole[..^1]), Is.EqualTo("it ends inside the SHA-256 of its rows"));
        Assert.That(FindDamage([.. whole, .. "secret"u8]), Does.StartWith("there is extra data after its rows"));
        Assert.That(Beginnings(whole).Select(FindDamage), Has.None.Null);
    }

    private static SnapshotFile Open(byte[] bytes) => new(FileOf(ForgedSnapshot.WithFooter(bytes)));

    private static string? FindDamage(byte[] bytes)
    {
        var snapshot = Open(bytes);
        _ = snapshot.Rows().Count();
        return snapshot.Damage;
    }
}
