using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Snapshots;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedSnapshot;
using static Elastickv.Jepsen.Checker.Tests.Forge.ForgedWal;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Snapshots;

internal sealed class SnapshotTokenTests
{
    private static readonly byte[] Content = [.. "EKVT\u0001"u8, .. Big(5UL), .. Big(6u)];

    [TestCase("1.snap", 1 << 20, true)]
    [TestCase("1.snap", (1 << 20) + 1, false)]
    [TestCase("1.other", 100, false)]
    public void A_token_is_read_only_from_a_small_file_with_a_snapshot_name(string name, int length, bool isFound)
    {
        Assert.That(SnapshotToken.Of(FileOf(Message(Content), name) with { Length = length }), Is.EqualTo(isFound ? new SnapshotToken(5, 6) : null));
    }

    [Test]
    public void Only_a_whole_message_with_a_whole_token_counts()
    {
        var whole = Message(Content);
        byte[][] others = [.. Beginnings(whole), [.. whole, 0], Changed(whole, ^1, 7), Message(Content, 3), Message(Content, 1, 3), Message(Content[1..])];

        Assert.That(others[..^1].Where(other => SnapshotToken.IsWhole(other)), Is.Empty);
        Assert.That(others.Append(Message(Content[..^1])).Select(other => SnapshotToken.Of(FileOf(other, "1.snap"))), Is.All.Null);
    }

    private static byte[] Message(byte[] content, int first = 1, int second = 2) => [.. Field(first, Crc32C.Update(0, content)), .. Field(second, content)];
}
