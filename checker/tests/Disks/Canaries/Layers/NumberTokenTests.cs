using Elastickv.Jepsen.Checker.Disks.Canaries.Layers;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Canaries.Layers;

internal sealed class NumberTokenTests
{
    [TestCase("00000 41", false)]
    [TestCase("000000 41", true)]
    [TestCase("0123456789abcdef: 41", true)]
    [TestCase("0123456789abcdef0: 41", false)]
    [TestCase("000000,41", false)]
    [TestCase("000000", false)]
    [TestCase("000000 ", false)]
    public void A_dump_begins_with_an_offset_of_six_to_sixteen_digits(string line, bool isDump) => Assert.That(NumberToken.IsDump(Views.Bytes(line)), Is.EqualTo(isDump));

    [Test]
    public void A_dump_offset_must_be_followed_by_a_space_or_a_hex_digit() => Assert.That(
        string.Concat(Enumerable.Range(0, 256).Select(next => (char)next).Where(next => NumberToken.IsDump(Views.Bytes($"000010 {next}")))), Is.EqualTo(" 0123456789abcdef"));

    [TestCase("1, -22,ff", 0, "1|minus 22|ff")]
    [TestCase("-1 0", 0, "minus 1|0")]
    [TestCase("0x4 0X4e 0x123", 0, "hex 4|hex 4e|hex 123")]
    [TestCase("1x2 00x3 0 4", 0, "1|2|00|3|0|4")]
    [TestCase("0x, 7", 0, "hex |7")]
    [TestCase("000010: 41 42", 1, "41|42")]
    public void Numbers_are_read_with_their_sign_and_radix_prefix(string text, int line, string numbers)
    {
        var tokens = new List<NumberToken>();

        NumberToken.Read(Views.Bytes(text + "x1"), 0, text.Length, line, tokens);

        var read = tokens.Select(token => $"{(token.IsNegative ? "minus " : "")}{(token.IsHex ? "hex " : "")}{text.Substring(token.Start, token.Length)}");
        Assert.That(string.Join('|', read), Is.EqualTo(numbers));
    }
}
