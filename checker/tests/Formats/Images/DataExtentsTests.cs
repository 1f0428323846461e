using Elastickv.Jepsen.Checker.Formats.Images;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

internal sealed class DataExtentsTests
{
    private const int Part = 1 << 16;

    [Test]
    public void Holes_are_left_out()
    {
        using var file = new FileStream(Path.GetTempFileName(), FileMode.Open, FileAccess.ReadWrite, FileShare.None, 0, FileOptions.DeleteOnClose);
        file.Write(Filled(Part));
        file.Position = 64 * Part;
        file.Write(Filled(Part));
        file.SetLength(128 * Part);
        Assert.That(DataExtents.Of(file, file.Length), Is.EqualTo(new (long, long)[] { (0, Part), (64 * Part, 65 * Part) }));
        Assert.That(DataExtents.Of(file, Part), Is.EqualTo(new (long, long)[] { (0, Part) }));
        Assert.That(DataExtents.Of(file, 9, from: 2), Is.EqualTo(new (long, long)[] { (2, 9) }));
        Assert.That(ImageOf(new DiskFile("a", file.Length, () => file), FileOf(new byte[3])).DataLength(), Is.EqualTo((2 * Part) + 3));
    }
}
