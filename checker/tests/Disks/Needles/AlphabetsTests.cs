using Elastickv.Jepsen.Checker.Disks.Needles;

namespace Elastickv.Jepsen.Checker.Tests.Disks.Needles;

internal sealed class AlphabetsTests
{
    [Test]
    public void Plain_text_is_printable_ascii_with_tab_and_line_ends() =>
        Assert.That(Enumerable.Range(0, 256).Where(value => Alphabets.PlainText.Contains((byte)value)), Is.EqualTo([9, 10, 13, .. Enumerable.Range(' ', 95)]));

    [Test]
    public void Only_hexadecimal_digits_have_a_value() => Assert.That(
        Enumerable.Range(0, 256).Select(value => Alphabets.HexValue((byte)value)),
        Is.EqualTo(Enumerable.Range(0, 256).Select(value => "0123456789abcdef".IndexOf((char)value, StringComparison.OrdinalIgnoreCase))));
}
