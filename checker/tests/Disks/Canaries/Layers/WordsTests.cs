using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class WordsTests
{
    [TestCase(16, 22)]
    [TestCase(43, 43)]
    [TestCase(86, 60)]
    public void A_word_that_may_hold_a_value_is_read_once_at_four_alignments_wherever_it_stands(int shortestRun, int shortest)
    {
        for (var at = 0; at < 2 * shortest; at++)
        {
            var text = new string(' ', at) + new string('_', shortest);

            Assert.That(Read(text, "base64", shortestRun).Select(view => view.Offset), Is.EqualTo(Enumerable.Range(at, 4)));
            Assert.That(Read(text[..^1], "base64", shortestRun), Is.Empty);
        }
    }

    [Test]
    public void Base64_without_padding_is_read_to_its_last_byte([Values(16, 17, 18, 23, 24, 25)] int length)
    {
        var plain = Views.Repeat("\u00FB\u00FFa", 9)[..length];

        Assert.That(Read(System.Buffers.Text.Base64Url.EncodeToString(Views.Bytes(plain)), "base64")[0].Text.TrimEnd('\0'), Is.EqualTo(plain));
    }

    [TestCase(60, "\nQUFB", 48)]
    [TestCase(60, "\r\n \tQUFB", 48)]
    [TestCase(60, "\nQUFB\nQUFB", 48)]
    [TestCase(56, "\nQUFB", 42)]
    [TestCase(60, " QUFB", 45)]
    [TestCase(60, " \nQUFB", 45)]
    [TestCase(60, "\n.QUFB", 45)]
    [TestCase(60, "", 45)]
    [TestCase(60, "\r", 45)]
    [TestCase(60, "\n", 45)]
    [TestCase(60, "\n ", 45)]
    public void A_full_base64_line_continues_on_the_next_line(int letters, string behind, int bytes) =>
        Assert.That(Read(Views.Repeat("QUFB", letters / 4) + behind, "base64")[0], Is.EqualTo((0, new string('A', bytes))));

    [Test]
    public void Hexadecimal_digits_within_a_word_are_read_at_both_alignments() => Assert.That(
        Read("is key" + Views.Repeat("45", 16) + "s", "hexadecimal"), Is.EqualTo(new[] { (6, new string('E', 16)), (7, new string('T', 15)) }));

    [Test]
    public void Base32_within_a_word_is_read_at_eight_alignments([Values(16, 17, 20)] int length, [Values] bool small)
    {
        var plain = "\u00FFMan is distinguished"[..length];
        var letters = Views.Text(OldEncodings.Base32(Views.Bytes(plain))).TrimEnd('=');

        var views = Read($"is 0_{(small ? letters.ToLowerInvariant() : letters)}_", "base32");

        Assert.That(views.Select(view => view.Offset), Is.EqualTo(Enumerable.Range(5, 8)));
        Assert.That(views[0].Text, Is.EqualTo(plain));
    }

    [TestCase("hexadecimal", 31)]
    [TestCase("base32", 25)]
    public void A_word_too_short_to_encode_sixteen_bytes_is_skipped(string name, int letters) => Assert.That(Read(new string('A', letters), name), Is.Empty);

    [Test]
    public void An_empty_line_starts_a_new_base64_word() =>
        Assert.That(Read(Views.Repeat("QUFB", 15) + "\n\n" + Views.Repeat("QkJC", 6), "base64"), Does.Contain((62, new string('B', 18))));

    private static List<(int Offset, string Text)> Read(string text, string name, int shortestRun = 16) =>
        Views.Of((run, sink) => Words.Decode(run, shortestRun, sink), text, name);
}
