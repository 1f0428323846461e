using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Images;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

internal sealed class RandomAccessFileTests
{
    [TestCase(0, 3, ExpectedResult = "abc")]
    [TestCase(3, 0, ExpectedResult = "")]
    [TestCase(1, 3, ExpectedResult = null)]
    [TestCase(-1, 1, ExpectedResult = null)]
    [TestCase(1, -1, ExpectedResult = null)]
    public string? A_piece_is_read_whole_or_not_at_all(int offset, int count)
    {
        using var file = new RandomAccessFile(FileOf(Utf8("abc")));
        var isRead = file.TryRead(offset, count, out var bytes);

        Assert.That(bytes, Has.Length.EqualTo(isRead ? count : 0));
        return isRead ? TextOf(bytes) : null;
    }

    [Test]
    public void A_file_that_cannot_seek_is_refused_and_closed()
    {
        var source = new MemoryStream();

        Assert.That(
            () => new RandomAccessFile(new DiskFile("a", 0, () => new CountedStream(source))),
            Throws.TypeOf<IOException>().With.Message.EqualTo("it is not seekable"));
        Assert.That(source.CanRead, Is.False);
    }

    [Test]
    public void A_file_that_shrinks_while_it_is_read_gives_no_piece()
    {
        using var file = new RandomAccessFile(new DiskFile("a", 9, () => new WindowStream(new MemoryStream([1]), 0, 9)));
        using var cursor = new FileCursor(new DiskFile("a", 9, () => new CountedStream(new MemoryStream([1]))));

        Assert.That(
            (file.TryRead(0, 2, out _), cursor.TryRead(-1, out _), cursor.Left, cursor.TryRead(2, out _), cursor.OnlyZerosLeft()),
            Is.EqualTo((false, false, 9L, false, true)));
    }

    [Test]
    public void A_file_that_has_grown_since_it_was_seen_is_read_to_its_end()
    {
        using var cursor = new FileCursor(FileOf(new byte[5]) with { Length = 3 });

        Assert.That((cursor.Left, cursor.OnlyZerosLeft(), cursor.Left), Is.EqualTo((5L, true, 0L)));
    }
}
