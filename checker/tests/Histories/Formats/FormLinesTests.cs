using System.Text;
using Elastickv.Jepsen.Checker.Formats.Bytes;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories.Formats;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Formats;

internal sealed class FormLinesTests
{
    [TestCase("[{a}, \t{b {c}}]\r\n", "{a}\n{b {c}}\n")]
    [TestCase("({a})[{b}]", "{a}\n{b}")]
    [TestCase("{a\nb\nc}\n{d}\n{e}", "{a b c}\n\n\n{d}\n{e}")]
    [TestCase("{\"a\nb\"}\n{c}", "{\"a\\nb\"}\n\n{c}")]
    [TestCase("""{"};\"" \} ""}{b}""", "{\"};\\\"\" \\} \"\"}\n{b}")]
    [TestCase(";{no}\n{a;}\nb};\n{c}", "\n{a b}\n\n{c}")]
    [TestCase("#_{a}\n{b}\n{c}\n#_{d}\n{e}", "\n{b}\n{c}\n\n{e}")]
    [TestCase("#_ #_{a}\n{b}\n{c}", "\n\n{c}")]
    [TestCase("#a_b{c} #d{e}", "#a_b{c}\n#d{e}")]
    [TestCase("[[{a})]", "[{a}\n)")]
    [TestCase("[{a", "{a")]
    [TestCase("[{\"a", "{\"a")]
    public void Each_EDN_map_is_split_onto_its_own_line(string text, string expected) => Expect(text, isEdn: true, expected);

    [TestCase("[{a},{b}]", "{a}\n{b}")]
    [TestCase("{a;b}", "{a;b}")]
    [TestCase(";#_({a})", ";#_({a}\n)")]
    [TestCase("[{a},", "{a}\n{")]
    public void Json_has_no_comments_discards_or_lists(string text, string expected) => Expect(text, isEdn: false, expected);

    [Test]
    public void An_unclosed_bracket_is_reported_at_the_last_line() =>
        Assert.That(
            () => Split("[{a\n\"b\nc\"}\n"u8.ToArray(), 0, isEdn: true),
            Throws.TypeOf<MalformedInputException>().With.Message.Match(@"test:4:.*closing bracket"));

    [Test]
    public void Disposing_the_reader_closes_its_source()
    {
        var source = new MemoryStream();
        new FormLines(source, "test", isEdn: true).Dispose();
        Assert.That(source.CanRead, Is.False);
    }

    /// <summary>Wherever the source pauses.</summary>
    private static void Expect(string text, bool isEdn, string expected)
    {
        for (var cut = 0; cut < text.Length; cut++)
            Assert.That(Split(Encoding.UTF8.GetBytes(text), cut, isEdn), Is.EqualTo(expected), $"cut at {cut}");
    }

    private static string Split(byte[] text, int cut, bool isEdn)
    {
        using var lines = new FormLines(new PrefixedStream(text.AsMemory(0, cut), new MemoryStream(text[cut..])), "test", isEdn);
        var all = new MemoryStream();
        lines.CopyTo(all, bufferSize: 16);
        return Encoding.UTF8.GetString(all.ToArray());
    }
}
