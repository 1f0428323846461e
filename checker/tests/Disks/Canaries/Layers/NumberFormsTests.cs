using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class NumberFormsTests
{
    [TestCase("numbers", "0", "\0")]
    [TestCase("numbers", "255", "\u00FF")]
    [TestCase("numbers", "-1", "\u00FF")]
    [TestCase("numbers", "-128", "\u0080")]
    [TestCase("hexadecimal numbers", "0xa", "\n")]
    [TestCase("hexadecimal numbers", "0x4a", "J")]
    [TestCase("hexadecimal numbers", "4142434445464748", "ABCDEFGH")]
    [TestCase("hexadecimal words", "4142", "BA")]
    [TestCase("octal numbers", "000", "\0")]
    [TestCase("octal numbers", "377", "\u00FF")]
    [TestCase("octal numbers", "177501", "A\u00FF")]
    public void A_number_list_is_decoded_only_if_long_enough_for_a_value(string form, string number, string bytes)
    {
        var enough = 16 / bytes.Length;

        Assert.That(Views.Of(Decode, Views.Repeat(number + " ", enough), form).Select(view => view.Text), Is.EqualTo(new[] { Views.Repeat(bytes, enough) }));
        Assert.That(Views.Of(Decode, Views.Repeat(number + " ", enough - 1), form), Is.Empty);
    }

    [TestCase("numbers", "65 ", "256 -129 0065 0x65 1a")]
    [TestCase("hexadecimal numbers", "41 ", "4 414 0x414 414243444546474849")]
    [TestCase("hexadecimal words", "4141 ", "41 414141")]
    [TestCase("octal numbers", "101 ", "400 200000 108 10 0101 0x101")]
    public void An_out_of_range_number_splits_the_list(string form, string number, string misfits)
    {
        var list = Views.Repeat(number, 16);

        foreach (var misfit in misfits.Split(' '))
            Assert.That(Views.Of(Decode, $"[{list}{misfit} {list}", form).Select(view => view.Offset), Is.EqualTo(new[] { 1, list.Length + misfit.Length + 2 }), misfit);
    }

    [Test]
    public void Hexadecimal_words_are_decoded_after_a_leading_single_byte() =>
        Assert.That(Views.Of(Decode, "00 4241 4443 4645 4847 4a49 4c4b 4e4d 504f", "hexadecimal words"), Is.EqualTo(new[] { (3, Views.Sixteen) }));

    [Test]
    public void A_pair_of_digits_is_no_value() => Assert.That(Views.Of(Decode, "1 2"), Is.Empty);

    private static void Decode(ReadOnlySpan<byte> run, IViewSink sink)
    {
        var tokens = new List<NumberToken>();
        NumberToken.Read(run, 0, run.Length, line: 0, tokens);
        NumberForms.Decode(run, tokens, sink);
    }
}
