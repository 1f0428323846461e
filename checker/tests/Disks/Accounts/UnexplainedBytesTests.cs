using Elastickv.Jepsen.Checker.Disks.Accounts;
using Elastickv.Jepsen.Checker.Formats.Images;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Accounts;

internal sealed class UnexplainedBytesTests
{
    [TestCase(0, 70_000, 0, 5)]
    [TestCase(1, 70_000, 10, 4)]
    [TestCase(1, 11, 10, 1)]
    [TestCase(1, 10, -1, 0)]
    [TestCase(12, 80_000, 69_000, 2)]
    public void Nonzero_bytes_in_a_range_are_counted(long start, long end, long first, long length)
    {
        var bytes = new byte[70_000];
        bytes[0] = bytes[10] = bytes[11] = bytes[69_000] = bytes[69_999] = 1;

        var part = Of(bytes, start, end);

        Assert.That((part.First, part.Length, part.LooksRandom), Is.EqualTo((first, length, false)));
    }

    [Test]
    public void The_entropy_leaves_zeros_out() => Assert.That(Of([1, 0, 1, 2, 0, 3], 0, 6).Entropy, Is.EqualTo(1.5));

    [Test]
    public void Thirty_two_random_bytes_are_detected_among_low_entropy_bytes([Values(0, 16, 40)] int before) =>
        Assert.That(Of([.. Enumerable.Repeat((byte)1, before), .. Enumerable.Range(200, 32).Select(value => (byte)value), .. new byte[80]], 0, 200).LooksRandom, Is.True);

    /// <summary>The file is shorter than it says.</summary>
    private static UnexplainedBytes Of(byte[] bytes, long start, long end)
    {
        var part = new UnexplainedBytes();
        part.Add(DiskFile.Of("f", bytes) with { Length = bytes.Length + 1 }, start, end);
        return part;
    }
}
