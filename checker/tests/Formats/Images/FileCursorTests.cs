using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

/// <summary>A log segment is written at its begin and preallocated behind.</summary>
internal sealed class FileCursorTests
{
    private const int Length = 1 << 20;

    private string _file = null!;

    [SetUp]
    public void Make() => _file = Path.GetTempFileName();

    [TearDown]
    public void Remove() => File.Delete(_file);

    [Test]
    public void OnlyZerosLeft_detects_a_nonzero_byte_at_any_position(
        [Values(-1, 3, 4, 70_000, Length / 2, Length - 1)] int written, [Values] bool isSparse, [Values] bool isFile)
    {
        using (var stream = File.Create(_file))
        {
            stream.Write(isSparse ? "abc"u8 : [.. "abc"u8, .. new byte[Length - 3]]);
            stream.SetLength(Length);
            if (written >= 0)
            {
                stream.Position = written;
                stream.WriteByte(1);
            }
        }

        using var cursor = new FileCursor(isFile ? FolderImage.File("segment", _file) : DiskFile.Of("segment", File.ReadAllBytes(_file)));

        Assert.That(cursor.TryRead(3, out var head), Is.True);
        Assert.That(head, Is.EqualTo("abc"u8.ToArray()));
        Assert.That(cursor.OnlyZerosLeft(), Is.EqualTo(written < 0));
    }
}
