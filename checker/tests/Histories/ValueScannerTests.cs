using System.Buffers;
using System.Text.Json;
using Elastickv.Jepsen.Checker.Formats.Json;
using Elastickv.Jepsen.Checker.Histories;

namespace Elastickv.Jepsen.Checker.Tests.Histories;

/// <summary>The quick way to read values, which remembers some, against what was written.</summary>
internal sealed class ValueScannerTests
{
    private const int Values = 20_000;

    /// <summary>Few, so that they return; some alike but for their beginning, as what is remembered is looked up by the end.</summary>
    private static readonly string[] Texts = ["", "r", "append", "12345678", "a,[b]", "CNRY1MiyJ1SYTuLppadvgWs", "CNRY2MiyJ1SYTuLppadvgWs", "3MiyJ1SYTuLppadvgWs"];

    [Test]
    public void Values_are_read_as_they_were_written()
    {
        var random = new Random(1);
        var scanner = new ValueScanner();
        for (var i = 0; i < Values; i++)
        {
            var value = Invent(random, depth: 3);
            var at = 0;
            var isRead = scanner.TryScan(TextOf(value), ref at, out var read);

            Assert.That((isRead, read, at), Is.EqualTo((true, value, TextOf(value).Length - 1)), $"value {i}: {value}");
        }
    }

    [TestCase("\"a\\u0062\"")]
    [TestCase("\"\u00e4\"")]
    [TestCase("\"a")]
    [TestCase("-1")]
    [TestCase("true")]
    [TestCase("[1,2")]
    public void The_scanner_declines_unsupported_values(string text)
    {
        var at = 0;
        Assert.That(new ValueScanner().TryScan(System.Text.Encoding.UTF8.GetBytes(text), ref at, out _), Is.False);
    }

    [Test]
    public void The_scanner_declines_malformed_lists([Values("", "[", "[1,", "[01]", "[1.5]", "[1 2]", "[null\"a\"]", "[[1,]]", "[9999999999999999999]")] string text) =>
        Assert.That(Scan(text), Is.Null);

    [TestCase(32, true)]
    [TestCase(33, false)]
    public void The_scanner_declines_deeply_nested_lists(int depth, bool isRead) => Assert.That(Scan(new string('[', depth) + new string(']', depth)).HasValue, Is.EqualTo(isRead));

    [Test]
    public void Lists_of_numbers_may_be_long() =>
        Assert.That(Scan($"[{string.Join(',', Enumerable.Range(0, 200))}]")!.Value.ToString(), Is.EqualTo($"[{string.Join(' ', Enumerable.Range(0, 200))}]"));

    [Test]
    public void Repeated_inner_lists_share_memory()
    {
        var lists = Scan("[[1,2],[1,2]]")!.Value;
        Assert.That(lists[0].Numbers.Overlaps(lists[1].Numbers), Is.True);
    }

    private static OperationValue? Scan(string text)
    {
        var at = 0;
        return new ValueScanner().TryScan(System.Text.Encoding.UTF8.GetBytes(text), ref at, out var value) ? value : null;
    }

    private static OperationValue Invent(Random random, int depth) => random.Next(depth == 0 ? 3 : 6) switch
    {
        0 => OperationValue.Nil,
        1 => OperationValue.Of(random.NextInt64(1L << random.Next(1, 59))),
        2 => OperationValue.Of(Texts[random.Next(Texts.Length)]),
        3 => OperationValue.Of([.. Enumerable.Range(1, random.Next(60)).Select(number => OperationValue.Of(number))]),
        _ => OperationValue.Of([.. Enumerable.Range(0, random.Next(5)).Select(_ => Invent(random, depth - 1))]),
    };

    /// <summary>With a comma behind it, as in a line.</summary>
    private static byte[] TextOf(OperationValue value)
    {
        var text = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(text, JsonText.Compact))
            OperationJson.WriteValue(json, value);
        text.Write(","u8);
        return text.WrittenSpan.ToArray();
    }
}
