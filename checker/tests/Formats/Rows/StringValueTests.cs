using Elastickv.Jepsen.Checker.Formats.Rows;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Rows;

internal sealed class StringValueTests
{
    [TestCase("ff0100", ExpectedResult = "")]
    [TestCase("ff0102 61", ExpectedResult = "a")]
    [TestCase("ff0101 0000000000000009 61", ExpectedResult = "a")]
    [TestCase("ff0101 00000000000009", ExpectedResult = null)]
    [TestCase("ff01", ExpectedResult = null)]
    [TestCase("fe0100", ExpectedResult = null)]
    [TestCase("ff0200", ExpectedResult = null)]
    public string? The_string_value_follows_the_flags_and_expiry(string body) => StringValue.TryValue(Hex(body), out var value) ? TextOf(value) : null;

    [TestCase("!redis|str|k", ExpectedResult = "k")]
    [TestCase("!redis|set|k", ExpectedResult = null)]
    public string? The_user_key_follows_the_row_prefix(string row) => StringValue.TryKey(Utf8(row), out var key) ? TextOf(key) : null;
}
