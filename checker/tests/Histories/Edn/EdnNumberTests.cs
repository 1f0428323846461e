using System.Text;
using Elastickv.Jepsen.Checker.Histories;
using Elastickv.Jepsen.Checker.Histories.Edn;

namespace Elastickv.Jepsen.Checker.Tests.Histories.Edn;

internal sealed class EdnNumberTests
{
    [TestCase("0", 0)]
    [TestCase("9", 9)]
    [TestCase("-120", -120)]
    [TestCase("999999999999999999", 999_999_999_999_999_999)]
    public void Up_to_eighteen_decimal_digits_are_plain(string text, long expected) =>
        Assert.That((EdnNumber.TryPlain(Encoding.UTF8.GetBytes(text), out var number), number), Is.EqualTo((true, expected)));

    [Test]
    public void TryPlain_rejects_other_number_formats([Values("", "-", "+1", "01", "1:", "1/", "1000000000000000000")] string text) =>
        Assert.That(EdnNumber.TryPlain(Encoding.UTF8.GetBytes(text), out _), Is.False);

    [TestCase("+12", 12)]
    [TestCase("-3N", -3)]
    [TestCase("0N", 0)]
    [TestCase("0x1F", 31)]
    [TestCase("0Xff", 255)]
    [TestCase("-017", -15)]
    [TestCase("2r101", 5)]
    [TestCase("36RZz", 1295)]
    [TestCase("9223372036854775807", long.MaxValue)]
    [TestCase("-9223372036854775808", long.MinValue)]
    public void Whole_numbers_are_read_in_any_radix(string text, long expected) => Assert.That(Read(text).Integer, Is.EqualTo(expected));

    [TestCase("0x8000000000000000", "9223372036854775808")]
    [TestCase("-9223372036854775809N", "-9223372036854775809")]
    public void A_number_beyond_64_bits_is_a_word_of_its_decimal_digits(string text, string expected) =>
        Assert.That(Read(text), Is.EqualTo(OperationValue.Of(new Word(expected))));

    [Test]
    public void A_token_that_is_not_an_integer_is_kept_verbatim([Values("1.5M", "1/3", "0.5", "08", "0x", "0xG", "0x1.8", "2r", "2r2", "1.5r1")] string text) =>
        Assert.That(Read(text), Is.EqualTo(OperationValue.Of(new Word(text))));

    private static OperationValue Read(string text) => EdnNumber.Read(Encoding.UTF8.GetBytes(text));
}
