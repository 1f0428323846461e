using System.Text;
using Elastickv.Jepsen.Checker.Disks.Canaries;
using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;
using Elastickv.Jepsen.Checker.Tests.Fixtures;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

/// <summary>Values and keys as debuggers and loggers print them.</summary>
internal sealed class PrintedValueTests
{
    [TestCase("0x5a82AT <main.dek+16>:", "\t0xWORD", 4, "")]
    [TestCase("0x00c000041eAT:", " 0xWORD <runtime.add+0x00000000000000ad>", 8, "")]
    [TestCase("0x00c000041eAT:", " <0xWORD <f+0xad>", 8, " 12")]
    [TestCase("n1 | 0x00AT: ", " WORD", 1, "  ab cd")]
    public void A_memory_dump_is_decoded_without_its_symbols(string address, string word, int size, string end)
    {
        var lines = Scans.Late.Chunk(size).Select(one => Convert.ToHexStringLower([.. Enumerable.Reverse(one)]))
            .Select(digits => word.Replace("WORD", digits, StringComparison.Ordinal)).Chunk(16 / size)
            .Select((words, at) =>
                address.Replace("AT", $"{at}0", StringComparison.Ordinal) + string.Concat(words) + end);
        var dump = string.Join('\n', lines);

        Assert.That(
            Views.Of(MemoryDumps.Decode, dump).Select(view => view.Text), Has.Some.Contain(Views.Text(Scans.Late)));
        Assert.That(Scans.Of(Views.Bytes(dump)).Single().Message, Does.StartWith("a value"));
    }

    [TestCase(@"\u{41}", "A")]
    [TestCase(@"\u{9}", "\t")]
    [TestCase(@"\ud800\udc00", "\u00F0\u0090\u0080\u0080")]
    [TestCase(@"\udc80\udcff", "\u0080\u00FF")]
    [TestCase(@"\udbff\udfff", "\u00F4\u008F\u00BF\u00BF")]
    [TestCase(@"\u{}", null)]
    [TestCase("\\\u007F", null)]
    public void Escapes_of_other_languages_are_decoded(string text, string? plain) =>
        Assert.That(Views.Of(EscapedText.Decode, text).SingleOrDefault().Text, Is.EqualTo(plain));

    [TestCase(0, false, 17)]
    [TestCase(8, false, 17)]
    [TestCase(0, true, 8)]
    public void A_word_of_a_key_is_reported_where_its_number_begins(int padding, bool isEncoded, long offset)
    {
        var key = Scans.Noise(32);
        var text =
            $"register {new string('1', padding)}{Convert.ToHexString(key, 0, 8)}{new string('1', padding)} is set";
        byte[] file = [.. new byte[8], .. Views.Bytes(isEncoded ? Convert.ToBase64String(Views.Bytes(text)) : text)];

        var result = Scans.Check(Scans.Run([Scans.NewDisk().With("old", file)]) with { Kek = key });

        Assert.That(result.Findings.Single().Offset, Is.EqualTo(offset));
        result.AssertKinds("key-leak");
    }

    [Test]
    public void Eight_bytes_of_a_value_are_not_reported_as_a_leak() =>
        Assert.That(
            Scans.Of(
                Views.Bytes($"register {Convert.ToHexString(Scans.Noise(8))} is set"), Scans.Written(Scans.Noise(32))),
            Is.Empty);

    [TestCase("Иван \"Петров\", улица Ленина", "Иван \"\"Петров\"\", улица Ленина", "CSV quoting")]
    [TestCase("Иван 'Петров', улица Ленина", "Иван ''Петров'', улица Ленина", "SQL quoting")]
    [TestCase("Иван \"Петров\\улица\nЛенина", "Иван \\\"Петров\\\\улица\\nЛенина", "backslash escapes")]
    [TestCase("the quick brown fox jumps", "the+quick+brown+fox+jumps", "percent encoding")]
    public void A_quoted_text_is_a_marker_of_its_own(string text, string quoted, string name) => Assert.That(
        Spellings.Of(Scans.Written(Encoding.UTF8.GetBytes(text))).Where(one => one.IsQuoted)
            .Select(one => (one.Spelling, Encoding.UTF8.GetString(one.Value.Span))),
        Has.Member((name, quoted)));

    [TestCase(PercentText.Name, "base64", ExpectedResult = true)]
    [TestCase("base64", PercentText.Name, ExpectedResult = false)]
    public bool The_outermost_layer_says_whether_a_text_begins_with_escapes(string outer, string inner) =>
        new Layer(inner, new Layer(outer, null)).BeginsWithEscapes;
}
