using Elastickv.Jepsen.Checker.Formats.Images.Tar;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Images;

/// <summary>The text "abc" as the programs xz and zstd compress it.</summary>
internal sealed class UnpackedArchiveTests
{
    private static readonly byte[] Xz =
        Convert.FromBase64String("/Td6WFoAAATm1rRGAgAhAQwAAACPmEGcAQACYWJjAAAndicaSgnYLAABGwMLL7kQH7bzfQEAAAAABFla");

    [Test]
    public void All_streams_of_an_xz_file_are_read([Values(0, 8)] int padding) =>
        Assert.That(Read([.. Xz, .. new byte[padding], .. Xz, .. new byte[padding]]), Is.EqualTo("abcabc"));

    [Test]
    public void A_truncated_second_stream_is_damage() =>
        Assert.That(() => Read([.. Xz, .. Xz[..20]]), Throws.TypeOf<InvalidDataException>());

    [TestCase("KLUv/QSQGQAAYWJjmQl3rQ==", Description = "--long=28")]
    [TestCase("KLUv/QSoGQAAYWJjmQl3rQ==", Description = "--long=31")]
    public void A_long_zstd_window_is_read(string file) =>
        Assert.That(Read(Convert.FromBase64String(file)), Is.EqualTo("abc"));

    private static string Read(byte[] file)
    {
        using var text = new StreamReader(new UnpackedArchive(new MemoryStream(file), limit: null));
        return text.ReadToEnd();
    }
}
