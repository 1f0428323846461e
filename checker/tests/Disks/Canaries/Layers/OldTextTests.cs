using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class OldTextTests
{
    /// <summary>Twenty signs of Ascii85, of which two are rare elsewhere.</summary>
    private const string Signs = "##AAAAAAAAAAAAAAAAAA";

    [Test]
    public void Ascii85_is_read_at_five_alignments_up_to_its_last_byte([Range(16, 20)] int length, [Values("", "so (it) is ")] string before, [Values("", " (so)")] string behind)
    {
        var plain = "Man is distinguished"[..length];

        var views = Views.Of(OldText.Decode, before + Views.Text(OldEncodings.Ascii85(Views.Bytes(plain))) + behind, "Ascii85");

        Assert.That(views.Select(view => view.Offset), Is.EqualTo(Enumerable.Range(before.Length, 5)));
        Assert.That(views[0].Text, Is.EqualTo(plain));
    }

    [TestCase(17, "##", false)]
    [TestCase(18, "##", true)]
    [TestCase(30, "#", false)]
    [TestCase(78, "##", true)]
    [TestCase(79, "##", false)]
    public void Ascii85_needs_twenty_characters_and_two_rare_ones_among_the_first_eighty(int letters, string rare, bool isRead) =>
        Assert.That(Views.Of(OldText.Decode, "is " + new string('A', letters) + rare), Has.Count.EqualTo(isRead ? 5 : 0));

    [TestCase(1, new[] { 20, 16 })]
    [TestCase(9, new[] { 52, 16, 20, 24, 28, 32, 36, 40, 44 })]
    public void Each_of_the_first_eight_quotes_is_tried_as_the_end_of_Ascii85_text(int quotes, int[] lengths) => Assert.That(
        Views.Of(OldText.Decode, Signs + Views.Repeat("\"AAAA", quotes)).Where(view => view.Offset == 0).Select(view => view.Text.Length), Is.EqualTo(lengths));

    [Test]
    public void Lines_of_uuencode_are_joined([Values(15, 16, 45, 46, 92)] int length, [Values("\n", "\r\n")] string lineEnd, [Values("", "\n", "\n`\nend")] string behind)
    {
        var plain = Views.Repeat("\0\u00FFMan is distinguished", 5)[..length];

        var views = Views.Of(OldText.Decode, "begin\n" + Lines(plain).ReplaceLineEndings(lineEnd) + behind, "uuencode");

        Assert.That(views, length < 16 ? Is.Empty : Is.EqualTo(new[] { (6, plain) }));
    }

    [TestCase("")]
    [TestCase("#04)c")]
    [TestCase("#04)#0")]
    [TestCase("$04)#")]
    [TestCase("N0000000000000000000000000000000000000000000000000000000000000000")]
    public void An_invalid_line_splits_a_uuencoded_block(string line) => Assert.That(
        Views.Of(OldText.Decode, $"{Lines(Views.Sixteen)}\n{line}\n{Lines(Views.Sixteen)}", "uuencode"),
        Is.EqualTo(new[] { (0, Views.Sixteen), (27 + line.Length, Views.Sixteen) }));

    [Test]
    public void A_z_stands_for_four_zeros([Values(0, 1, 2, 500)] int groups, [Values("", "zone=", "size=", "a=")] string before)
    {
        const string Plain = "Man is distinguished";
        var (signs, zs, zeros) = (Views.Text(OldEncodings.Ascii85(Views.Bytes(Plain))), new string('z', groups), new string('\0', 4 * groups));

        Assert.That(Views.Of(OldText.Decode, before + signs + zs + signs, "Ascii85").Any(view => view.Text.EndsWith(Plain + zeros + Plain, StringComparison.Ordinal)));
    }

    private static string Lines(string plain) => string.Join('\n', Views.Text(OldEncodings.Uuencode(Views.Bytes(plain))).Split('\n')[2..^3]);
}
