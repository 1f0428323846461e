using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Json;

internal sealed class JsonLinesReaderTests
{
    [TestCase("\n1\r\n \t\n 2", ExpectedResult = "1| 2, torn False")]
    [TestCase("1\n{\"a\"", ExpectedResult = "1, torn True")]
    [TestCase("", ExpectedResult = ", torn False")]
    public string Empty_lines_and_a_torn_last_one_are_no_records(string text)
    {
        var reader = Reader(text);
        return $"{string.Join('|', reader.ReadAll())}, torn {reader.TornTail}";
    }

    [TestCase("1\n\n[?\n2\n", "f:3: not valid JSON at byte 1")]
    [TestCase("1\n{?", "f:2: not valid JSON at byte 1")]
    [TestCase("{\n", "f:1: not valid JSON at byte 1")]
    public void The_first_wrong_line_is_named(string text, string message)
    {
        Assert.That(() => Reader(text).ReadAll().ToList(), Throws.TypeOf<MalformedInputException>().With.Message.EqualTo(message));
    }

    [Test]
    public void Lines_may_be_longer_than_a_block_and_are_counted_across_blocks()
    {
        var line = $"\"{new string('x', LineBlockReader.BlockBytes)}\"";

        Assert.That(Reader($"1\n{line}\n{line}\n22").ReadAll().Select(record => record.Length), Is.EqualTo(new[] { 1, line.Length, line.Length, 2 }));
        Assert.That(() => Reader($"1\n{line}\n?").ReadAll().ToList(), Throws.TypeOf<MalformedInputException>().With.Message.EqualTo("f:3: not valid JSON at byte 0"));
    }

    [Test]
    public void A_file_that_does_not_unpack_is_named()
    {
        Assert.That(
            () => new LineBlockReader(new GzipFile(new MemoryStream()), "f").Read(),
            Throws.TypeOf<MalformedInputException>().With.Message.Match(@"f: .*truncated in a header"));
    }

    [Test]
    public void A_message_is_one_line()
    {
        var exception = new MalformedInputException("\nf", 2, "a\tb");

        Assert.That((exception.Message, exception.Input, exception.Line, exception.Reason), Is.EqualTo((" f:2: a b", "\nf", 2L, "a\tb")));
    }

    [Test]
    public void A_first_line_may_be_longer_than_a_block()
    {
        Assert.That(Reader(new string(' ', LineBlockReader.BlockBytes) + "1\n2").ReadAll().Select(record => record.Trim()), Is.EqualTo(new[] { "1", "2" }));
    }

    [Test]
    public void A_line_feed_in_the_midst_of_a_message_becomes_a_space()
    {
        Assert.That(MalformedInputException.OneLine("a\nb"), Is.EqualTo("a b"));
    }

    private static JsonLinesReader<string> Reader(string text) => new(new MemoryStream(Utf8(text)), "f", () => new AnyJson());

    private sealed class AnyJson : ILineParser<string>
    {
        public string Parse(ReadOnlySpan<byte> line)
        {
            JsonDocument.Parse(line.ToArray()).Dispose();
            return TextOf(line);
        }
    }
}
