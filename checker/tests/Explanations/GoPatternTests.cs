using Elastickv.Jepsen.Checker.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

public sealed class GoPatternTests
{
    [TestCase(@"\(term [[:digit:]]+\)", "(term 72)", "(term d])")]
    [TestCase("^[^[:space:][:punct:]x]+$", "ab1", "a]b")]
    [TestCase("(?P<n>x)y", "xy", "Py")]
    [TestCase(@"\Q(a.b)\E+$", "(a.b))", "(axb)")]
    [TestCase(@"^\pL\x{41}$", "éA", "1A")]
    [TestCase(@"\[[:digit:]", "[g", "[1")]
    public void A_pattern_means_what_it_does_in_Go(string pattern, string matching, string other)
    {
        var regex = UserPatterns.Get(pattern);

        Assert.That((regex.IsMatch(matching), regex.IsMatch(other)), Is.EqualTo((true, false)));
    }

    [TestCase("[[:^digit:]]")]
    [TestCase("[[:number:]]")]
    public void A_class_without_a_translation_is_refused(string pattern) =>
        Assert.That(() => UserPatterns.Get(pattern), Throws.TypeOf<NotSupportedException>());
}
