using System.Text.RegularExpressions;
using Elastickv.Jepsen.Checker.Explanations;

namespace Elastickv.Jepsen.Checker.Tests.Explanations;

internal sealed class GoPatternTests
{
    [TestCase(@"\(term [[:digit:]]+\)", "(term 72)", "(term d])")]
    [TestCase("^[^[:space:][:punct:]x]+$", "ab1", "a]b")]
    [TestCase("(?P<n>x)y", "xy", "Py")]
    [TestCase(@"\Q(a.b)\E+$", "(a.b))", "(axb)")]
    [TestCase(@"^\pL\x{41}$", "éA", "1A")]
    [TestCase(@"\[[:digit:]", "[g", "[1")]
    public void A_pattern_means_what_it_does_in_Go(string pattern, string matching, string other)
    {
        var regex = Compile(pattern);

        Assert.That((regex.IsMatch(matching), regex.IsMatch(other)), Is.EqualTo((true, false)));
    }

    [Test]
    public void Each_named_class_has_its_characters() => Assert.That(
        "alnum alpha ascii blank cntrl digit graph lower print punct space upper word xdigit".Split(' ')
            .Select(name => Compile($"[[:{name}:]]")
                .Count(string.Concat(Enumerable.Range(0, 256).Select(c => (char)c)))),
        Is.EqualTo([62, 52, 128, 2, 33, 10, 94, 26, 95, 32, 6, 26, 63, 22]));

    [TestCase("[[:^digit:]]")]
    [TestCase("[[:number:]]")]
    public void A_class_without_a_translation_is_refused(string pattern) =>
        Assert.That(() => UserPatterns.Get(pattern), Throws.TypeOf<NotSupportedException>());

    private static Regex Compile(string pattern) =>
        new(GoPattern.Translate(pattern), RegexOptions.None, Regex.InfiniteMatchTimeout);
}
