using Elastickv.Jepsen.Checker.Formats.Json;
using static Elastickv.Jepsen.Checker.Tests.Forge.RawBytes;

namespace Elastickv.Jepsen.Checker.Tests.Formats.Json;

internal sealed class TokenTests
{
    [TestCase("0,", ExpectedResult = "0 to 2")]
    [TestCase("19]", ExpectedResult = "19 to 3")]
    [TestCase("999999999999999999}", ExpectedResult = "999999999999999999 to 19")]
    [TestCase("1000000000000000000,", ExpectedResult = "none at 1")]
    [TestCase("01,", ExpectedResult = "none at 1")]
    [TestCase("1.5,", ExpectedResult = "none at 1")]
    [TestCase("12", ExpectedResult = "none at 1")]
    [TestCase(",", ExpectedResult = "none at 1")]
    [TestCase("", ExpectedResult = "none at 1")]
    public string A_number_is_whole_and_is_followed_by_a_delimiter(string text)
    {
        var at = 1;
        return Token.TryNumber(Utf8("[" + text), ref at, out var number) ? $"{number} to {at}" : $"none at {at}";
    }

    [TestCase("\"a ~\",", ExpectedResult = "a ~ to 6")]
    [TestCase("\"\"", ExpectedResult = " to 3")]
    [TestCase("\"a\\n\"", ExpectedResult = "none at 1")]
    [TestCase("\"\u001f\"", ExpectedResult = "none at 1")]
    [TestCase("\"\u007f\"", ExpectedResult = "none at 1")]
    [TestCase("\"é\"", ExpectedResult = "none at 1")]
    [TestCase("\"a", ExpectedResult = "none at 1")]
    [TestCase("a\"", ExpectedResult = "none at 1")]
    [TestCase("", ExpectedResult = "none at 1")]
    public string A_text_is_printable_and_has_no_escapes(string text)
    {
        var at = 1;
        return Token.TryText(Utf8("[" + text), ref at, out var found) ? $"{TextOf(found)} to {at}" : $"none at {at}";
    }

    [Test]
    public void Token_methods_consume_only_the_expected_token()
    {
        var (text, at) = (Utf8("[null"), 0);

        Assert.That((Token.TakeNull(text, ref at), Token.Take(text, ref at, (byte)'{'), at), Is.EqualTo((false, false, 0)));
        Assert.That((Token.Take(text, ref at, (byte)'['), Token.TakeNull(text, ref at), Token.Take(text, ref at, (byte)']'), at), Is.EqualTo((true, true, false, 5)));
    }
}
