using Elastickv.Jepsen.Checker.Formats.Bytes;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Bytes;

internal sealed class ReadOnlyStreamTests
{
    [Test]
    public void Wrapper_streams_are_read_only_and_count_their_position()
    {
        using var stream = new CountedStream(new PrefixedStream(Utf8("abc"), new MemoryStream(Utf8("de"))));
        var buffer = new byte[5];

        Assert.That((stream.CanRead, stream.CanSeek, stream.CanWrite), Is.EqualTo((true, false, false)));
        Assert.That((stream.Read(buffer, 0, 2), stream.Read(buffer, 2, 3), stream.Read(buffer, 3, 2), stream.Position), Is.EqualTo((2, 1, 2, 5L)));
        Assert.That(TextOf(buffer), Is.EqualTo("abcde"));
    }

    [Test]
    public void Disposing_a_wrapper_stream_closes_its_source()
    {
        var source = new MemoryStream();
        new CountedStream(new PrefixedStream(default, new SnappyFrames(new GzipFile(new WindowStream(source, 0, 0))))).Dispose();
        Assert.That(source.CanRead, Is.False);
    }
}
