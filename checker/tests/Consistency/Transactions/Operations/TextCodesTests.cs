using System.Text;
using Elastickv.Jepsen.Checker.Consistency.Transactions.Operations;

namespace Elastickv.Jepsen.Checker.Tests.Consistency.Transactions.Operations;

internal sealed class TextCodesTests
{
    private const int Longest = 1 << 16;

    [Test]
    public void Texts_are_numbered_as_they_first_appear()
    {
        var codes = new TextCodes();

        int[] numbers = [codes.Of("b"u8), codes.Of(""u8), codes.Of("b"u8), codes.Of("a"u8), codes.Of(""u8)];

        Assert.That(numbers, Is.EqualTo([0, 1, 0, 2, 1]));
        Assert.That((codes[0], codes[1], codes[2]), Is.EqualTo(("b", "", "a")));
    }

    [TestCase(Longest, 0)]
    [TestCase(Longest + 1, TextCodes.None)]
    public void A_text_that_is_too_long_is_not_kept(int length, int expected) => Assert.That(new TextCodes().Of(new byte[length]), Is.EqualTo(expected));

    /// <summary>Among so many, some are bound to have the same 32 bits of a hash.</summary>
    [Test]
    public void Many_distinct_strings_all_get_distinct_codes()
    {
        var codes = new TextCodes();

        Assert.That(Enumerable.Range(0, 250_000).All(i => codes.Of(Encoding.ASCII.GetBytes($"{i} squared is {(long)i * i}")) == i), Is.True);
        Assert.That(codes[200_000], Is.EqualTo("200000 squared is 40000000000"));
    }

    [Test]
    public void An_empty_text_is_kept_after_others_that_fill_a_mebibyte_exactly()
    {
        var codes = new TextCodes();
        for (var i = 0; i < 16; i++)
            codes.Of(Encoding.ASCII.GetBytes(new string((char)('a' + i), Longest)));

        Assert.That(codes[codes.Of(""u8)], Is.Empty);
        Assert.That(codes[15], Is.EqualTo(new string('p', Longest)));
    }
}
