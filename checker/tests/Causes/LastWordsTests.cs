using Elastickv.Jepsen.Checker.Causes;

namespace Elastickv.Jepsen.Checker.Tests.Causes;

[TestFixture]
internal sealed class LastWordsTests
{
    [TestCase("n1 at 26.7 s: requested index 934 is unavailable", "requested index # is unavailable")]
    [TestCase("exit 1: engine: envelope shorter than header+tag: 9 bytes, want at least 34", "envelope shorter than header+tag: # bytes, want at least #")]
    [TestCase("n1 ended: panic: nil", "# ended: panic: nil")]
    [TestCase(": ", ": ")]
    [TestCase("", "")]
    public void Are_the_innermost_errors_that_tell_something(string message, string words) => Assert.That(LastWords.Of(message), Is.EqualTo(words));

    [TestCase("outer: abcdefghij klmnopqrst", "abcdefghij klmnopqrst")]
    [TestCase(": abcdefghij klmnopqrst", "abcdefghij klmnopqrst")]
    [TestCase("outer: abcdefghij klmnopqrs", "outer: abcdefghij klmnopqrs")]
    [TestCase("x", "x")]
    public void Twenty_letters_tell_enough(string message, string words) => Assert.That(LastWords.Of(message), Is.EqualTo(words));
}
